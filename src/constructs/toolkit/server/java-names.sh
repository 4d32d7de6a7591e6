# Options for Java, which keeps the address of a name for 30 seconds, on top of the cache of the cluster. A pod that was
# replaced has a new one: https://docs.oracle.com/en/java/javase/21/core/java-networking.html

java_names='-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1'
