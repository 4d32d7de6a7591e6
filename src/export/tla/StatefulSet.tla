----------------------------- MODULE StatefulSet -----------------------------
\* One StatefulSet with its controller, its volume claims, the kubelet, users and faults, as "cdk8s-stateful prove"
\* explores them. TLC finds as many distinct states as "prove" does without reductions.

EXTENDS Integers, Sequences, FiniteSets

-----------------------------------------------------------------------------
\* CONSTANTS. "cdk8s-stateful export --tla" writes the values of a manifest and scenario here.

\* The manifest.
Slots == 3                        \* the largest number of replicas that anybody asks for
HasClaims == TRUE                 \* there are volumeClaimTemplates; one claim per ordinal stands for all of them
Parallel == FALSE                 \* podManagementPolicy is Parallel, not OrderedReady
OnDelete == FALSE                 \* updateStrategy.type is OnDelete at the start, not RollingUpdate
NoRollingUpdateBlock == FALSE     \* updateStrategy has no rollingUpdate block, which differs from partition 0
MaxUnavailable == 0               \* rollingUpdate.maxUnavailable; 0 if the gate MaxUnavailableStatefulSet is off
MaxUnavailableIsPercent == FALSE  \* MaxUnavailable is a percentage of the replicas
MinReady == FALSE                 \* minReadySeconds is above 0
NoGracePeriod == FALSE            \* terminationGracePeriodSeconds is 0, so every delete is a force delete
WhenScaledDelete == FALSE         \* persistentVolumeClaimRetentionPolicy.whenScaled is Delete at the start
WhenDeletedDelete == FALSE        \* persistentVolumeClaimRetentionPolicy.whenDeleted is Delete at the start
OrderGuard == FALSE               \* the API server enforces the order guard
OrderGuardYields == FALSE         \* from 1.38: that guard lets a scale-down pass while a pod is down

\* The pods. Each template that the scenario uses is one revision; 0 is the first.
Revisions == 0 .. 1               \* all revisions
Broken == {}                      \* revisions whose pods cannot start
\* The pods that must run before a pod can become ready: "self" (no others), "ordinal 0", "predecessor", "majority",
\* "peers" (those that ran when it stopped), "primary" (one with the latest writes); or "never".
Readiness == "self"
Peers == 3                        \* configured cluster size: "majority" needs more than half of it
Names == "published"              \* pod names resolve: "published" always, "when ready", or "never"

\* The version of Kubernetes.
HealthIsAvailability == TRUE      \* from 1.34: a pod counts as healthy after minReadySeconds, not when it is ready
CollectorChecksVersion == TRUE    \* from 1.34: the garbage collector deletes no claim that changed since its check
DeleteOfMissingPodIsDone == FALSE \* from 1.36: deleting a pod that is already gone is no error
WaitsForOwnWrites == FALSE        \* from 1.36: no sync before the controller's cache shows the controller's own writes
ReplacesUnavailableFirst == FALSE \* from 1.37: Parallel sets replace unavailable pods without regard to MaxUnavailable
CompletesEveryUpdate == FALSE     \* from 1.37: the status reports a complete update under OnDelete too
ScalesDownFirst == FALSE          \* from 1.38: Parallel sets delete condemned pods before they create missing ones
BudgetsFromPartition == FALSE     \* from 1.38: only pods from the partition on count for MaxUnavailable

\* The start.
Settled == TRUE                   \* all pods are ready; otherwise nothing exists yet
Young == FALSE                    \* those pods are ready for less than minReadySeconds
InitialReplicas == {3}            \* possible values of spec.replicas
InitialPartitions == {0}          \* possible values of rollingUpdate.partition

\* Users and faults.
\* What the user does, in this order: pairs of an edit and its argument, as Edited lists them below.
Edits == << <<"template", 1>> >>
FreeEdits == FALSE                \* the user also changes replicas, partition and template at any time
FreeCompletion == FALSE           \* the status may report a complete update at any time
AutoscaledReplicas == {}          \* numbers of replicas that an autoscaler may set at any time
Faults == 1                       \* how many faults may happen
AnyFaults == FALSE                \* faults never run out; Faults is 1 then

\* Parts of the state that are left out if they cannot matter.
StaleCaches == FALSE              \* the controller's cache of the set and its pods may lag behind the API server
WorkQueue == FALSE                \* a set that is not queued is not synced; otherwise a sync may come at any time
Leftovers == TRUE                 \* a process may outlive its pod after a force delete

-----------------------------------------------------------------------------
\* STATE.

Ordinals == 0 .. Slots - 1

VARIABLES
  set,        \* the StatefulSet in the API server: the fields of its spec and status that affect behaviour
  retention,  \* its persistentVolumeClaimRetentionPolicy: TRUE is Delete, FALSE is Retain
  pods,       \* the pod of each ordinal, or NoPod
  claims,     \* the claim of each ordinal, or NoClaim
  queued,     \* the set is in the controller's work queue
  leftover,   \* for each ordinal: a process of an earlier pod still runs
  peers,      \* for each ordinal: the peers that ran when it stopped, as remembered on its volume
  cache,      \* the controller's cache, and which of its own writes are not in it yet; "fresh" without StaleCaches
  edit,       \* how many of Edits are done
  faults      \* how many faults may still happen

vars == <<set, retention, pods, claims, queued, leftover, peers, cache, edit, faults>>

NoPod == [phase |-> "Absent", ready |-> FALSE, available |-> FALSE, deleting |-> FALSE, revision |-> 0]
NoClaim == [phase |-> "Absent", deleting |-> FALSE, owner |-> "none", collecting |-> FALSE, data |-> FALSE]

\* "Pending": the pod has no node. "Scheduled": it has a node, and its containers do not run yet.
Pods == [phase : {"Absent", "Pending", "Scheduled", "Running", "Failed"},
         ready : BOOLEAN, available : BOOLEAN, deleting : BOOLEAN, revision : Revisions]

\* owner: the claim's owner reference names the set, the present pod, or an earlier pod of the same name, which is
\* "gone", or "unseen" while the controller's cache still shows that pod.
\* collecting: the garbage collector has decided to delete the claim and has not done so yet.
Claims == [phase : {"Absent", "Pending", "Bound"}, deleting : BOOLEAN,
           owner : {"none", "set", "pod", "gone", "unseen"}, collecting : BOOLEAN, data : BOOLEAN]

Sets == [replicas : 0 .. Slots, partition : 0 .. Slots, template : Revisions, onDelete : BOOLEAN,
         noRollingUpdateBlock : BOOLEAN, currentRevision : Revisions, currentReplicas : 0 .. Slots]

Caches == [set : Sets, pods : [Ordinals -> Pods], unseenPods : SUBSET Ordinals, unseenSet : BOOLEAN]

TypeOK ==
  /\ set \in Sets
  /\ retention \in [whenScaled : BOOLEAN, whenDeleted : BOOLEAN]
  /\ pods \in [Ordinals -> Pods]
  /\ claims \in [Ordinals -> Claims]
  /\ queued \in BOOLEAN
  /\ leftover \in [Ordinals -> BOOLEAN]
  /\ peers \in [Ordinals -> SUBSET Ordinals]
  /\ IF StaleCaches THEN cache \in Caches ELSE cache = "fresh"
  /\ edit \in 0 .. Len(Edits)
  /\ faults \in 0 .. Faults

Init ==
  \E replicas \in InitialReplicas, partition \in InitialPartitions :
    /\ set = [replicas |-> replicas, partition |-> partition, template |-> 0, onDelete |-> OnDelete,
              noRollingUpdateBlock |-> NoRollingUpdateBlock, currentRevision |-> 0,
              currentReplicas |-> IF Settled /\ NoRollingUpdateBlock THEN replicas ELSE 0]
    /\ retention = [whenScaled |-> WhenScaledDelete, whenDeleted |-> WhenDeletedDelete]
    /\ pods = [i \in Ordinals |->
         IF Settled /\ i < replicas
         THEN [NoPod EXCEPT !.phase = "Running", !.ready = TRUE, !.available = ~Young]
         ELSE NoPod]
    /\ claims = [i \in Ordinals |->
         IF Settled /\ HasClaims /\ i < replicas
         THEN [NoClaim EXCEPT !.phase = "Bound", !.data = TRUE, !.owner = IF WhenDeletedDelete THEN "set" ELSE "none"]
         ELSE NoClaim]
    /\ queued = (~WorkQueue \/ ~Settled)
    /\ leftover = [i \in Ordinals |-> FALSE]
    /\ peers = [i \in Ordinals |-> {}]
    /\ cache = IF StaleCaches THEN [set |-> set, pods |-> pods, unseenPods |-> {}, unseenSet |-> FALSE] ELSE "fresh"
    /\ edit = 0
    /\ faults = Faults

\* The cluster as one record, so that an operator can make one change after another.
Now == [set |-> set, retention |-> retention, pods |-> pods, claims |-> claims, queued |-> queued,
        leftover |-> leftover, peers |-> peers]

\* TLC evaluates `now` once if it is chosen from a set, and once for each variable otherwise.
Become(now) ==
  \E new \in {now} :
    /\ set' = new.set
    /\ retention' = new.retention
    /\ pods' = new.pods
    /\ claims' = new.claims
    /\ queued' = new.queued
    /\ leftover' = new.leftover
    /\ peers' = new.peers

Step(now) == Become(now) /\ UNCHANGED <<cache, edit, faults>>

SpendFault == faults > 0 /\ faults' = IF AnyFaults THEN faults ELSE faults - 1
Fault(now) == SpendFault /\ Become(now) /\ UNCHANGED <<cache, edit>>

-----------------------------------------------------------------------------
\* API SERVER. These operators take a cluster and return it with one change.

\* Changes of pods and of the set wake the controller. It does not watch claims.
Wake(now) == [now EXCEPT !.queued = TRUE]

Unready(pod) == [pod EXCEPT !.ready = FALSE, !.available = FALSE]

GonePod == IF StaleCaches THEN "unseen" ELSE "gone"

\* The pod object is removed, and a claim that it owns is left with a reference to a pod that is gone.
RemovePod(now, i) ==
  Wake([now EXCEPT !.pods[i] = NoPod,
                   !.claims[i].owner = IF @ = "pod" THEN GonePod ELSE @])

\* `kubectl delete pod` (registry/core/pod/strategy.go: CheckGracefulDelete). A pod that has no node or has failed is
\* removed at once. With grace period 0 so is any other, while its process still runs. The rest become terminating,
\* and a terminating pod is not ready.
DeletePod(now, i) ==
  LET pod == now.pods[i]
  IN  IF pod.phase = "Absent" \/ pod.deleting THEN now
      ELSE IF pod.phase \in {"Pending", "Failed"} THEN RemovePod(now, i)
      ELSE IF NoGracePeriod
           THEN RemovePod([now EXCEPT !.leftover[i] = @ \/ (Leftovers /\ pod.phase = "Running")], i)
           ELSE Wake([now EXCEPT !.pods[i] = [Unready(pod) EXCEPT !.deleting = TRUE]])

RECURSIVE DeletePods(_, _)
DeletePods(now, S) ==
  IF S = {} THEN now ELSE LET i == CHOOSE i \in S : TRUE IN DeletePods(DeletePod(now, i), S \ {i})

-----------------------------------------------------------------------------
\* WRITES OF A SYNC. A sync is one run of the controller for the set: a record that is passed from operator to operator.
\*   now        the cluster in the API server after the writes so far
\*   writes     the writes so far: pairs of a kind and an ordinal
\*   left       how many more writes the controller makes before it is interrupted
\*   refused    the write that the API server refuses, or Nothing
\*   answer     the API server's answer to the last write: "done", "exists", "missing", "failed"; "cut" if interrupted
\*   outcome    "go": continue; "exit": stop without an error; "error"; "cut": the controller was interrupted
\*   failed     an ordinal of a Parallel set has failed, while the sync continues with others
\*   created    the ordinals whose pods it created
\*   deletions  how many pods the rolling update deleted
\*   reported   it wrote the status

SeenSet == IF StaleCaches THEN cache.set ELSE set
Seen(i) == IF StaleCaches THEN cache.pods[i] ELSE pods[i]

Nothing == <<"nothing", 0>>
EveryWrite == 1000    \* more than any sync makes
ClaimIsBeingDeleted == "the claim is being deleted"

Begin(limit, refused) == [
  now |-> [Now EXCEPT !.queued = ~WorkQueue], writes |-> <<>>, left |-> limit, refused |-> refused,
  answer |-> "done", outcome |-> "go", failed |-> FALSE, created |-> {}, deletions |-> 0, reported |-> FALSE]

End(sync, outcome) == [sync EXCEPT !.outcome = outcome]

Send(sync, kind, i) ==
  IF sync.left = 0 THEN [sync EXCEPT !.answer = "cut", !.outcome = "cut"]
  ELSE LET sent == [sync EXCEPT !.left = @ - 1, !.writes = Append(@, <<kind, i>>), !.answer = "done"]
       IN  IF <<kind, i>> = sync.refused THEN [sent EXCEPT !.answer = "failed", !.refused = Nothing] ELSE sent

\* Every answer but "done" is an error.
Expect(sync) == IF sync.answer \in {"done", "cut"} THEN sync ELSE End(sync, "error")

CreatePod(sync, i, revision) ==
  LET sent == Send(sync, "create pod", i)
  IN  IF sent.answer # "done" THEN sent
      ELSE IF sent.now.pods[i].phase # "Absent" THEN [sent EXCEPT !.answer = "exists"]
      ELSE [sent EXCEPT !.now = Wake([@ EXCEPT !.pods[i] = [NoPod EXCEPT !.phase = "Pending", !.revision = revision]]),
                        !.created = @ \union {i}]

\* The order guard refuses to delete a ready pod, unless the wanted pods and those below it are available, and no others
\* exist. It sees the pods as they were before the sync, and lets a scale-down to zero pass.
Held(i) ==
  /\ OrderGuard /\ pods[i].ready /\ set.replicas > 0
  /\ IF OrderGuardYields /\ i >= set.replicas
       THEN /\ Cardinality({j \in Ordinals : pods[j].phase # "Absent"}) > i + 1
            /\ Cardinality({j \in Ordinals : pods[j].available}) > i
       ELSE \E j \in Ordinals : IF j < set.replicas \/ j <= i THEN ~pods[j].available ELSE pods[j].phase # "Absent"

SendDelete(sync, i) ==
  LET sent == Send(sync, "delete pod", i)
  IN  IF sent.answer # "done" THEN sent
      ELSE IF Held(i) THEN [sent EXCEPT !.answer = "failed"]
      ELSE IF sent.now.pods[i].phase = "Absent" THEN [sent EXCEPT !.answer = "missing"]
      ELSE [sent EXCEPT !.now = DeletePod(@, i)]

\* A status based on an old version of the set conflicts, and a negative count is refused
\* (apps/validation: ValidateStatefulSetStatus).
UpdateStatus(sync, revision, replicas) ==
  LET sent == Send(sync, "update status", 0)
  IN  IF sent.answer # "done" THEN Expect(sent)
      ELSE IF replicas < 0 \/ SeenSet # set THEN End(sent, "error")
      ELSE [sent EXCEPT !.now = Wake([@ EXCEPT !.set.currentRevision = revision,
                                               !.set.currentReplicas = IF NoRollingUpdateBlock THEN replicas ELSE @]),
                        !.reported = TRUE]

-----------------------------------------------------------------------------
\* CLAIMS IN A SYNC (stateful_pod_control.go, stateful_set_utils.go). The controller sees them as they were when the
\* sync began. A condemned pod is one that scaling down removes.

WantedOwner(condemned) ==
  IF condemned /\ retention.whenScaled THEN "pod" ELSE IF retention.whenDeleted THEN "set" ELSE "none"

\* Nothing to write: the claim does not exist, or its owner is the wanted one, or is stale, which the controller leaves
\* alone (isClaimOwnerUpToDate, hasStaleOwnerRef).
OwnerIsUpToDate(i, condemned) ==
  LET owner == IF claims[i].owner = "unseen" THEN "pod" ELSE claims[i].owner
  IN  claims[i].phase = "Absent" \/ owner \in {"gone", WantedOwner(condemned)}

UpdateClaimOwner(sync, i, owner) ==
  LET sent == Send(sync, "update claim", i)
  IN  IF sent.answer # "done" THEN sent
      ELSE [sent EXCEPT !.now.claims[i].owner =
              IF owner = "pod" /\ sent.now.pods[i].phase = "Absent" THEN GonePod ELSE owner]

\* UpdatePodClaimForRetentionPolicy
UpdateClaimOwners(sync, i, condemned) ==
  IF OwnerIsUpToDate(i, condemned) THEN sync ELSE Expect(UpdateClaimOwner(sync, i, WantedOwner(condemned)))

\* A Parallel set checks the claim of a new or pending pod a second time in the same sync. The cache does not show the
\* first write yet, so the controller repeats it, and an error has no effect.
RepeatClaimOwners(sync, i) ==
  IF OwnerIsUpToDate(i, FALSE) THEN sync ELSE UpdateClaimOwner(sync, i, WantedOwner(FALSE))

CreateClaim(sync, i) ==
  LET sent == Send(sync, "create claim", i)
  IN  IF sent.answer = "done" THEN [sent EXCEPT !.now.claims[i].phase = "Pending"] ELSE sent

\* A claim that is being deleted fails the sync (createPersistentVolumeClaims).
CreateMissingClaims(sync, i) ==
  IF ~HasClaims THEN sync
  ELSE IF claims[i].phase = "Absent" THEN Expect(CreateClaim(sync, i))
  ELSE IF claims[i].deleting THEN End([sync EXCEPT !.writes = Append(@, <<ClaimIsBeingDeleted, i>>)], "error")
  ELSE sync

\* The garbage collector will delete a claim that an earlier pod of this name owns. The sync waits for that without an
\* error (PodClaimIsStale).
HasStaleClaim(i) ==
  retention.whenScaled /\ claims[i].phase # "Absent" /\ claims[i].owner \in {"pod", "gone", "unseen"}

-----------------------------------------------------------------------------
\* A SYNC OF THE CONTROLLER (pkg/controller/statefulset/stateful_set_control.go and stateful_pod_control.go).

Monotonic == ~Parallel
Replicas == SeenSet.replicas

Least(S) == CHOOSE x \in S : \A y \in S : x <= y
Greatest(S) == CHOOSE x \in S : \A y \in S : x >= y

RECURSIVE Descending(_)
Descending(S) == IF S = {} THEN <<>> ELSE <<Greatest(S)>> \o Descending(S \ {Greatest(S)})

IsReady(i) == Seen(i).phase = "Running" /\ Seen(i).ready
IsSteady(i) == Seen(i).phase = "Running" /\ Seen(i).available

\* isUnavailable; before 1.34, isHealthy
Healthy(i) == ~Seen(i).deleting /\ IF HealthIsAvailability THEN Seen(i).available ELSE IsReady(i)

\* newVersionedStatefulSetPod
RevisionForNewPod(i) ==
  IF SeenSet.onDelete THEN SeenSet.template
  ELSE IF i < (IF SeenSet.noRollingUpdateBlock THEN SeenSet.currentReplicas ELSE SeenSet.partition)
       THEN SeenSet.currentRevision
       ELSE SeenSet.template

RevisionAt(i) == IF Seen(i).phase = "Absent" THEN RevisionForNewPod(i) ELSE Seen(i).revision
Outdated(i) == RevisionAt(i) # SeenSet.template /\ ~Seen(i).deleting

\* First missing claims, then the pod, then the owners of claims that existed before (CreateStatefulPod).
CreateStatefulPod(sync, i) ==
  LET claimed == CreateMissingClaims(sync, i)
      made == CreatePod(claimed, i, RevisionForNewPod(i))
      owned == UpdateClaimOwners(made, i, FALSE)
  IN  IF claimed.outcome # "go" THEN claimed
      ELSE IF made.outcome # "go" THEN made
      ELSE IF made.answer = "exists" THEN End(made, "error")
      ELSE IF owned.outcome # "go" \/ made.answer = "done" THEN owned
      ELSE End(owned, "error")

DeleteStatefulPod(sync, i) ==
  LET sent == SendDelete(sync, i)
  IN  IF sent.answer = "missing" /\ DeleteOfMissingPodIsDone THEN sent ELSE Expect(sent)

\* OrderedReady: work on one pod ends the sync. Parallel: the sync continues.
AfterWork(sync, i) ==
  IF sync.outcome # "go" THEN sync
  ELSE IF Monotonic THEN End(sync, "exit")
  ELSE RepeatClaimOwners(sync, i)

ProcessReplica(sync, i) ==
  LET pod == Seen(i)
      deleted == IF pod.deleting THEN sync ELSE DeleteStatefulPod(sync, i)
      claimed == CreateMissingClaims(sync, i)
  IN  CASE pod.phase = "Failed" -> IF deleted.outcome = "go" THEN End(deleted, "exit") ELSE deleted
        [] pod.phase = "Absent" ->
             IF HasStaleClaim(i) THEN End(sync, "exit") ELSE AfterWork(CreateStatefulPod(sync, i), i)
        [] pod.phase \in {"Pending", "Scheduled"} ->
             AfterWork(IF claimed.outcome = "go" THEN UpdateClaimOwners(claimed, i, FALSE) ELSE claimed, i)
        [] pod.phase = "Running" ->
             IF Monotonic /\ ~(Healthy(i) /\ pod.available) THEN End(sync, "exit")
             ELSE UpdateClaimOwners(sync, i, FALSE)

\* Scaling down deletes the highest pod first. If it does not run or is not available, it waits for unhealthy pods below
\* it (processCondemned).
Condemned == {i \in Ordinals : i >= Replicas /\ Seen(i).phase # "Absent"}
Unhealthy == {i \in Ordinals : (i < Replicas \/ Seen(i).phase # "Absent") /\ ~Healthy(i)}
IsFirstUnhealthy(i) == i \in Unhealthy /\ \A j \in Unhealthy : i <= j

ProcessCondemned(sync, i) ==
  LET deleted == DeleteStatefulPod(sync, i)
  IN  IF Seen(i).deleting THEN IF Monotonic THEN End(sync, "exit") ELSE sync
      ELSE IF Monotonic /\ ~IsSteady(i) /\ ~IsFirstUnhealthy(i) THEN End(sync, "exit")
      ELSE IF deleted.outcome = "go" THEN End(deleted, "exit") ELSE deleted

Process(sync, walk, i) ==
  CASE walk = "replicas" -> ProcessReplica(sync, i)
    [] walk = "claims of condemned" -> UpdateClaimOwners(sync, i, TRUE)
    [] walk = "condemned" -> ProcessCondemned(sync, i)

\* A Parallel set handles 1 pod, then 2, then 4 ... at a time, and after an error starts no further batch
\* (slowStartBatch). This is the last place of the batch that contains `place`.
LastOfBatch(place) == Least({last \in {1, 3, 7, 15, 31, 63, 127} : last >= place})

\* runForAll: handles the ordinals of `list` from `place` on, up to `last`.
RECURSIVE WalkOn(_, _, _, _, _)
WalkOn(sync, walk, list, place, last) ==
  IF place > Len(list) \/ place > last THEN End(sync, IF sync.failed THEN "error" ELSE "go")
  ELSE LET done == Process(sync, walk, list[place])
       IN  IF done.outcome = "cut" \/ (Monotonic /\ done.outcome # "go") THEN done
           ELSE IF done.outcome = "error"
                THEN WalkOn([done EXCEPT !.outcome = "go", !.failed = TRUE], walk, list, place + 1,
                            IF LastOfBatch(place) < last THEN LastOfBatch(place) ELSE last)
                ELSE WalkOn(End(done, "go"), walk, list, place + 1, last)

Walk(sync, walk, list) == IF sync.outcome = "go" THEN WalkOn(sync, walk, list, 1, Len(list)) ELSE sync

\* The rolling update counts a pod that is already gone as deleted.
DeleteOutdated(sync, i) ==
  LET sent == SendDelete(sync, i)
  IN  IF sent.answer \in {"done", "missing"} THEN [sent EXCEPT !.deletions = @ + 1] ELSE Expect(sent)

RECURSIVE DeleteFirst(_, _, _)
DeleteFirst(sync, list, count) ==
  IF list = <<>> \/ count <= 0 \/ sync.outcome # "go" THEN sync
  ELSE DeleteFirst(DeleteOutdated(sync, Head(list)), Tail(list), count - 1)

\* From the highest ordinal down to the partition: replace the first outdated pod, or wait for the first unhealthy one.
UpdateOneByOne(sync) ==
  LET stops == {i \in SeenSet.partition .. Replicas - 1 : Outdated(i) \/ ~Healthy(i)}
  IN  IF stops # {} /\ Outdated(Greatest(stops)) THEN DeleteOutdated(sync, Greatest(stops)) ELSE sync

\* A percentage is rounded down, to at least one pod.
Budgeted == (IF BudgetsFromPartition THEN SeenSet.partition ELSE 0) .. Replicas - 1
Budget ==
  IF SeenSet.noRollingUpdateBlock THEN 1
  ELSE IF ~MaxUnavailableIsPercent THEN MaxUnavailable
  ELSE Greatest({1, (MaxUnavailable * Cardinality(Budgeted)) \div 100})

\* With the gate MaxUnavailableStatefulSet: replace outdated pods while fewer than Budget pods are unavailable
\* (updateStatefulSetAfterInvariantEstablished).
UpdateWithinBudget(sync) ==
  LET outdated == {i \in SeenSet.partition .. Replicas - 1 : Outdated(i)}
      first == IF Parallel /\ ReplacesUnavailableFirst THEN {i \in outdated : ~Healthy(i)} ELSE {}
      unavailable == Cardinality({i \in Budgeted : ~Healthy(i)})
  IN  DeleteFirst(DeleteFirst(sync, Descending(first), Cardinality(first)),
                  Descending(outdated \ first), Budget - unavailable)

RollingUpdate(sync) == IF MaxUnavailable = 0 THEN UpdateOneByOne(sync) ELSE UpdateWithinBudget(sync)

\* The status counts the pods as the sync found them. The update is complete when the set has exactly the wanted number
\* of pods, all updated and ready (completeRollingUpdate).
WriteStatus(sync) ==
  LET there == {i \in Ordinals : Seen(i).phase # "Absent"}
      counted == {i \in there : ~Seen(i).deleting}
      updated == Cardinality({i \in counted : Seen(i).revision = SeenSet.template})
      current == Cardinality({i \in counted : Seen(i).revision = SeenSet.currentRevision}) - sync.deletions
      complete == /\ ~SeenSet.onDelete \/ CompletesEveryUpdate
                  /\ updated = Replicas
                  /\ Cardinality({i \in there : IsReady(i)}) = Replicas
                  /\ Cardinality(there) = Replicas
      revision == IF complete THEN SeenSet.template ELSE SeenSet.currentRevision
      replicas == IF complete THEN updated ELSE current
      same == /\ revision = SeenSet.currentRevision
              /\ SeenSet.noRollingUpdateBlock => replicas = SeenSet.currentReplicas
  IN  IF replicas >= 0 /\ same THEN sync ELSE UpdateStatus(sync, revision, replicas)

WalkReplicas(sync) == Walk(sync, "replicas", [place \in 1 .. Replicas |-> place - 1])
WalkCondemned(sync) ==
  Walk(Walk(sync, "claims of condemned", Descending(Condemned)), "condemned", Descending(Condemned))

UpdatePods(sync) ==
  LET scaled == IF Parallel /\ ScalesDownFirst THEN WalkReplicas(WalkCondemned(sync))
                ELSE WalkCondemned(WalkReplicas(sync))
  IN  IF scaled.outcome = "go" /\ ~SeenSet.onDelete THEN RollingUpdate(scaled) ELSE scaled

Requeue(sync) == [sync EXCEPT !.now = Wake(@)]

\* The cache does not show yet what the controller wrote (EnsureReady).
WaitsForCache == StaleCaches /\ (cache.unseenPods # {} \/ cache.unseenSet)

\* One sync that makes at most `limit` writes, of which the API server refuses `refused`.
Sync(limit, refused) ==
  LET walked == UpdatePods(Begin(limit, refused))
      written == WriteStatus(End(walked, "go"))
  IN  IF WaitsForCache THEN Requeue(Begin(limit, refused))
      ELSE IF walked.outcome = "cut" THEN walked
      ELSE IF written.outcome = "cut" THEN written
      ELSE IF "error" \in {walked.outcome, written.outcome} THEN Requeue(written)
      ELSE written

CacheAfter(sync) ==
  IF StaleCaches /\ WaitsForOwnWrites
  THEN [cache EXCEPT !.unseenPods = @ \union sync.created, !.unseenSet = @ \/ sync.reported]
  ELSE cache

Take(sync) == \E done \in {sync} : Become(done.now) /\ cache' = CacheAfter(done)

-----------------------------------------------------------------------------
\* ACTIONS OF THE CONTROLLER.

\* With a stale cache the status may also conflict: the set in the API server may have a newer version that differs only
\* in counts, which are not part of this state.
Syncs ==
  LET sync == Sync(EveryWrite, Nothing)
      writesStatus == sync.writes # <<>> /\ sync.writes[Len(sync.writes)] = <<"update status", 0>>
  IN  {sync} \union IF StaleCaches /\ writesStatus THEN {Sync(EveryWrite, <<"update status", 0>>)} ELSE {}

SomeSync == (\E sync \in Syncs : Take(sync)) /\ UNCHANGED <<edit, faults>>

Controller == queued /\ SomeSync

\* A sync without an event: the periodic resync of the informers, or a late wake-up.
Resync == ~queued /\ SomeSync

\* The controller's cache receives the latest version of one pod, or of the set.
CacheOfPod(i) ==
  /\ StaleCaches
  /\ cache.pods[i] # pods[i] \/ i \in cache.unseenPods
  /\ cache' = [cache EXCEPT !.pods[i] = pods[i], !.unseenPods = @ \ {i}]
  /\ Become(Wake([Now EXCEPT !.claims[i].owner = IF @ = "unseen" THEN "gone" ELSE @]))
  /\ UNCHANGED <<edit, faults>>

CacheOfSet ==
  /\ StaleCaches
  /\ cache.set # set \/ cache.unseenSet
  /\ cache' = [cache EXCEPT !.set = set, !.unseenSet = FALSE]
  /\ Become(Wake(Now))
  /\ UNCHANGED <<edit, faults>>

\* Fault: the controller restarts after some writes of a sync. It then queues every set.
SyncInterrupted ==
  /\ SpendFault
  /\ \E made \in 1 .. Len(Sync(EveryWrite, Nothing).writes) - 1 : Take(Requeue(Sync(made, Nothing)))
  /\ UNCHANGED edit

\* Fault: the API server refuses one write of a sync, because of an error, a quota or a webhook. This is left out where
\* faults never run out: a Parallel set then finishes its batch, whose size depends on the number of pods, and such
\* models stand for every number of pods.
WriteRefused ==
  /\ ~AnyFaults
  /\ SpendFault
  /\ LET writes == Sync(EveryWrite, Nothing).writes
     IN  \E n \in DOMAIN writes : writes[n][1] # ClaimIsBeingDeleted /\ Take(Sync(EveryWrite, writes[n]))
  /\ UNCHANGED edit

-----------------------------------------------------------------------------
\* ACTIONS OF VOLUMES, SCHEDULER AND KUBELET.

BindClaim(i) ==
  /\ claims[i].phase = "Pending" /\ ~claims[i].deleting
  /\ Step([Now EXCEPT !.claims[i].phase = "Bound"])

\* The garbage collector deletes a claim whose owner is gone. With a stale cache the owner can change between its check
\* and its delete.
CollectClaim(i) ==
  LET ownerIsGone == claims[i].owner \in {"gone", "unseen"}
  IN  /\ claims[i].phase # "Absent" /\ ~claims[i].deleting
      /\ IF ~StaleCaches THEN ownerIsGone /\ Step([Now EXCEPT !.claims[i].deleting = TRUE])
         ELSE IF ~claims[i].collecting THEN ownerIsGone /\ Step([Now EXCEPT !.claims[i].collecting = TRUE])
         ELSE Step([Now EXCEPT !.claims[i].collecting = FALSE,
                               !.claims[i].deleting = ownerIsGone \/ ~CollectorChecksVersion])

\* A claim that is being deleted stays until no pod with a node uses it (volume/pvcprotection). Its data go with it.
\* The controller is not woken.
ProtectClaim(i) ==
  /\ claims[i].phase # "Absent" /\ claims[i].deleting
  /\ pods[i].phase \in {"Absent", "Pending"}
  /\ Step([Now EXCEPT !.claims[i] = NoClaim, !.peers[i] = {}])

\* There is always a node for a pod.
Schedule(i) ==
  /\ pods[i].phase = "Pending"
  /\ HasClaims => claims[i].phase = "Bound" /\ ~claims[i].deleting
  /\ Step(Wake([Now EXCEPT !.pods[i].phase = "Scheduled"]))

KubeletStart(i) ==
  /\ pods[i].phase = "Scheduled" /\ ~pods[i].deleting /\ pods[i].revision \notin Broken
  /\ Step(Wake([Now EXCEPT !.pods[i].phase = "Running", !.claims[i].data = HasClaims,
                           !.peers[i] = IF HasClaims THEN @ ELSE {}]))

\* Pod i can reach the process of pod j.
Resolves(j) == Names = "published" \/ (Names = "when ready" /\ pods[j].ready)
Reaches(i, j) == pods[j].phase = "Running" /\ ~pods[j].deleting /\ (i = j \/ Resolves(j))

CanBeReady(i) ==
  CASE Readiness = "self" -> TRUE
    [] Readiness = "ordinal 0" -> i > 0 => pods[0].ready /\ Resolves(0)
    [] Readiness = "predecessor" -> i > 0 => pods[i - 1].ready /\ Resolves(i - 1)
    [] Readiness = "majority" -> 2 * Cardinality({j \in Ordinals : Reaches(i, j)}) > Peers
    [] Readiness = "peers" -> \A j \in peers[i] : Reaches(i, j)
    [] Readiness = "primary" -> \E j \in Ordinals : peers[j] = {} /\ Reaches(i, j)
    [] Readiness = "never" -> FALSE

KubeletReady(i) ==
  /\ pods[i].phase = "Running" /\ ~pods[i].deleting /\ ~pods[i].ready /\ CanBeReady(i)
  /\ Step(Wake([Now EXCEPT !.pods[i].ready = TRUE, !.pods[i].available = ~MinReady, !.peers[i] = {}]))

\* A probe that needs a majority fails when the majority is lost. The other kinds need other pods only at the start.
KubeletUnready(i) ==
  /\ Readiness = "majority"
  /\ ~pods[i].deleting /\ pods[i].ready /\ ~CanBeReady(i)
  /\ Step(Wake([Now EXCEPT !.pods[i] = Unready(@)]))

\* minReadySeconds pass.
BecomeAvailable(i) ==
  /\ pods[i].ready /\ ~pods[i].available
  /\ Step(Wake([Now EXCEPT !.pods[i].available = TRUE]))

\* The peers that pod i remembers when it stops now. It forgets them when it is ready again.
\* Under "primary" it does not matter which they were, so {0} stands for any with the latest writes.
Remembered(i) ==
  LET running == {j \in Ordinals \ {i} : pods[j].phase = "Running"}
  IN IF pods[i].phase # "Running" \/ peers[i] # {} THEN peers[i]
     ELSE IF Readiness = "peers" THEN running
     ELSE IF Readiness = "primary" /\ \E j \in running : peers[j] = {} THEN {0}
     ELSE {}

\* The pod object is removed only after its process has ended (status_manager.go: canBeDeleted).
KubeletStop(i) ==
  /\ pods[i].deleting
  /\ Step(RemovePod([Now EXCEPT !.peers[i] = Remembered(i)], i))

\* The kubelet ends a process whose pod is gone.
KubeletReap(i) == leftover[i] /\ Step([Now EXCEPT !.leftover[i] = FALSE])

-----------------------------------------------------------------------------
\* FAULTS OF PODS.

Lives(i) == pods[i].phase # "Absent" /\ ~pods[i].deleting

\* A readiness probe fails.
PodUnready(i) == Lives(i) /\ pods[i].ready /\ Fault(Wake([Now EXCEPT !.pods[i] = Unready(@)]))

\* A container crashes. This differs from a failed probe only if the pod needs its peers to start again.
PodCrashed(i) ==
  /\ Readiness \in {"peers", "primary"} /\ Lives(i) /\ pods[i].ready
  /\ Fault(Wake([Now EXCEPT !.pods[i] = Unready(@), !.peers[i] = Remembered(i)]))

\* The pod fails or is evicted.
PodFailed(i) ==
  /\ Lives(i) /\ pods[i].phase \in {"Running", "Scheduled"}
  /\ Fault(Wake([Now EXCEPT !.pods[i] = [Unready(@) EXCEPT !.phase = "Failed"], !.peers[i] = Remembered(i)]))

PodDeleted(i) == Lives(i) /\ Fault(DeletePod(Now, i))

-----------------------------------------------------------------------------
\* ACTIONS OF USERS.

\* The possible clusters after an edit.
Edited(kind, argument) ==
  CASE kind = "replicas" -> {Wake([Now EXCEPT !.set.replicas = argument])}
    [] kind = "template" -> {Wake([Now EXCEPT !.set.template = argument])}
    [] kind = "partition" -> {Wake([Now EXCEPT !.set.partition = argument, !.set.noRollingUpdateBlock = FALSE])}
    [] kind = "OnDelete" -> {Wake([Now EXCEPT !.set.onDelete = (argument = 1)])}
    [] kind = "whenScaled" -> {Wake([Now EXCEPT !.retention.whenScaled = (argument = 1)])}
    [] kind = "whenDeleted" -> {Wake([Now EXCEPT !.retention.whenDeleted = (argument = 1)])}
    [] kind = "delete pod" -> {DeletePod(Now, argument)}
    [] kind = "delete any pod" -> {DeletePod(Now, i) : i \in {i \in Ordinals : pods[i].phase # "Absent"}}
    [] kind = "delete all pods" -> {DeletePods(Now, Ordinals)}
    [] kind = "delete any claim" ->
         {[Now EXCEPT !.claims[i].deleting = TRUE] : i \in {i \in Ordinals : claims[i].phase # "Absent"}}

\* The user makes the next of Edits, at any time after the one before.
User ==
  /\ edit < Len(Edits)
  /\ edit' = edit + 1
  /\ \E now \in Edited(Edits[edit + 1][1], Edits[edit + 1][2]) : Become(now)
  /\ UNCHANGED <<cache, faults>>

FreeEdit ==
  /\ FreeEdits
  /\ \/ \E replicas \in 0 .. Slots : Step(Wake([Now EXCEPT !.set.replicas = replicas]))
     \/ \E partition \in 0 .. Slots :
          Step(Wake([Now EXCEPT !.set.partition = partition, !.set.noRollingUpdateBlock = FALSE]))
     \/ \E template \in Revisions : Step(Wake([Now EXCEPT !.set.template = template]))

\* Whether an update is complete depends on counts of all pods. A model of one or two pods that stands for any number
\* of them cannot count, so the status may change at any time.
StatusSaysComplete == FreeCompletion /\ Step(Wake([Now EXCEPT !.set.currentRevision = set.template]))

Autoscale ==
  \E replicas \in AutoscaledReplicas : replicas # set.replicas /\ Step(Wake([Now EXCEPT !.set.replicas = replicas]))

-----------------------------------------------------------------------------
\* SPECIFICATION.

SomeFault ==
  \/ SyncInterrupted
  \/ WriteRefused
  \/ \E i \in Ordinals : PodUnready(i) \/ PodCrashed(i) \/ PodFailed(i) \/ PodDeleted(i)

Next ==
  \/ Controller
  \/ Resync
  \/ CacheOfSet
  \/ \E i \in Ordinals :
       \/ CacheOfPod(i)
       \/ BindClaim(i)
       \/ CollectClaim(i)
       \/ ProtectClaim(i)
       \/ Schedule(i)
       \/ KubeletStart(i)
       \/ KubeletReady(i)
       \/ KubeletUnready(i)
       \/ BecomeAvailable(i)
       \/ KubeletStop(i)
       \/ KubeletReap(i)
  \/ SomeFault
  \/ User
  \/ FreeEdit
  \/ StatusSaysComplete
  \/ Autoscale

\* WF_vars(Controller) with its ENABLED written out. TLC would compute each sync many times over to evaluate ENABLED.
WouldChange(sync) == sync.now # Now \/ CacheAfter(sync) # cache
ControllerIsEnabled == queued /\ \E sync \in Syncs : WouldChange(sync)
FairController == []<>~ControllerIsEnabled \/ []<><<Controller>>_vars

\* An action of Kubernetes that stays possible is taken eventually. Users and faults may stop.
Fairness ==
  /\ FairController
  /\ WF_vars(CacheOfSet)
  /\ \A i \in Ordinals :
       /\ WF_vars(CacheOfPod(i))
       /\ WF_vars(BindClaim(i))
       /\ WF_vars(CollectClaim(i))
       /\ WF_vars(ProtectClaim(i))
       /\ WF_vars(Schedule(i))
       /\ WF_vars(KubeletStart(i))
       /\ WF_vars(KubeletReady(i))
       /\ WF_vars(KubeletUnready(i))
       /\ WF_vars(BecomeAvailable(i))
       /\ WF_vars(KubeletStop(i))
       /\ WF_vars(KubeletReap(i))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
\* PROPERTIES, each with the name that "prove" gives it. The order of writes is asked of the controller alone.

BySync == Controller \/ Resync \/ SyncInterrupted \/ WriteRefused

\* order/create: a pod is created only when every lower ordinal is running and available, in the API server and not only
\* in the controller's cache.
Usable(i) == pods[i].phase = "Running" /\ pods[i].available /\ ~pods[i].deleting
Created(i) == pods[i].phase = "Absent" /\ pods'[i].phase # "Absent"

OrderCreate == [][\A i \in Ordinals : Created(i) => \A j \in Ordinals : j < i => Usable(j)]_vars

\* order/terminate: scaling down deletes a pod only when every higher ordinal is gone.
Deleted(i) ==
  /\ pods[i].phase # "Absent" /\ ~pods[i].deleting
  /\ pods'[i].phase = "Absent" \/ pods'[i].deleting

HasTurn(i) == OrderGuard /\ Parallel => pods[i].ready /\ set.replicas > 0

TerminatesInOrder ==
  \A i \in Ordinals :
    i >= set.replicas /\ Deleted(i) /\ HasTurn(i) => \A j \in Ordinals : j > i => pods[j].phase = "Absent"

OrderTerminate == [][TerminatesInOrder \/ ~BySync]_vars

\* order/update: the controller replaces a pod only when every higher ordinal is updated and available, and under
\* OrderedReady when no lower one is terminating; never below the partition, and never under OnDelete. A new pod below
\* the partition has the current revision.
UpdatedAbove(i) ==
  \A j \in i + 1 .. set.replicas - 1 : pods[j].revision = set.template /\ pods[j].available /\ ~pods[j].deleting

MayBeReplaced(i) ==
  /\ ~set.onDelete /\ i >= set.partition /\ pods[i].revision # set.template
  /\ UpdatedAbove(i) \/ (Parallel /\ ReplacesUnavailableFirst /\ MaxUnavailable > 0 /\ ~pods[i].ready)
  /\ Parallel \/ \A j \in 0 .. i - 1 : ~pods[j].deleting

HasRightRevision(i) ==
  set.onDelete \/ set.noRollingUpdateBlock \/ i >= set.partition \/ pods'[i].revision = set.currentRevision

UpdatesInOrder ==
  \A i \in 0 .. set.replicas - 1 :
    /\ Created(i) => HasRightRevision(i)
    /\ Deleted(i) /\ pods[i].phase # "Failed" => MayBeReplaced(i)

OrderUpdate == [][UpdatesInOrder \/ ~BySync]_vars

\* storage/kept: a claim with data is deleted only by a user, or if the retention policy says so and the ordinal is not
\* wanted. The replicas of an autoscaler are not the user's decision, so scaling down by one is no reason.
Goes(i) == ~claims[i].deleting /\ (claims'[i].deleting \/ claims'[i].phase = "Absent")
GivenUp(i) == claims[i].owner = "set" \/ (AutoscaledReplicas = {} /\ retention.whenScaled /\ i >= set.replicas)

StorageKept == [][(\A i \in Ordinals : claims[i].data /\ Goes(i) => GivenUp(i)) \/ User]_vars

\* storage/sticky: a process starts only with the bound claim of its ordinal. The claim stays while the pod has a node.
StorageSticky ==
  [][\A i \in Ordinals :
       /\ HasClaims /\ pods[i].phase # "Running" /\ pods'[i].phase = "Running" => claims'[i].phase = "Bound"
       /\ claims[i].phase # "Absent" /\ claims'[i].phase = "Absent" => pods[i].phase \in {"Absent", "Pending"}]_vars

\* identity/at-most-one: no two running processes share an ordinal.
AtMostOne == [][\A i \in Ordinals : pods[i].phase # "Running" /\ pods'[i].phase = "Running" => ~leftover'[i]]_vars

\* rollout/converges: once users and faults have stopped, the set becomes what its spec asks for and stays so.
Converged ==
  /\ \A i \in Ordinals :
       IF i >= set.replicas THEN pods[i].phase = "Absent"
       ELSE /\ pods[i].phase = "Running" /\ pods[i].available /\ ~pods[i].deleting
            /\ ~set.onDelete /\ i >= set.partition => pods[i].revision = set.template
            /\ HasClaims => claims[i].phase = "Bound"
  /\ ~set.onDelete /\ set.partition = 0 => set.currentRevision = set.template

\* The spec asks for pods that cannot start, so nothing is promised.
AsksForBroken == set.template \in Broken \/ (set.partition > 0 /\ set.currentRevision \in Broken)

\* Actions that need not happen and could go on for ever. Edits and counted faults come to an end by themselves.
Endless == Resync \/ FreeEdit \/ StatusSaysComplete \/ Autoscale \/ (AnyFaults /\ SomeFault)

Converges == <>[][~Endless]_vars => <>[](Converged \/ AsksForBroken)

=============================================================================
