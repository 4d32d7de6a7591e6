/**
 * Lets you use objects of one release of cdk8s-plus with objects of another release. This library is built for
 * cdk8s-plus-28. The releases work together, but TypeScript says `Types have separate declarations of a private
 * property`.
 */
export class AnyRelease {
  /**
   * Returns its argument, with a type that every release accepts.
   *
   * Write `container.mount('/files', AnyRelease.of(volume))` for a `Volume` of your release, and the same for a
   * `Probe`, an `EnvFrom` or a `Node`. In the other direction, write `selector: AnyRelease.of(workload)` or
   * `connections.allowTo(AnyRelease.of(database.workload))`.
   *
   * @param value an object of cdk8s-plus, or a StatefulWorkload
   */
  public static of(value: any): any {
    return value;
  }

  private constructor() {}
}
