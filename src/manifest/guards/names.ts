/** The labels and annotations by which objects ask for the guards. Clusters keep them, so they never change. */

/** ValidatingAdmissionPolicy is stable from this minor version of Kubernetes on. */
export const GUARDS_SINCE = 30;

/** The release that has last changed the policies. A cluster profile names it. */
export const POLICIES_RELEASE = '2.0.0';

/** A label of a StatefulSet, with the value `true`. */
export const ORDER_GUARD_LABEL = 'cdk8s-stateful/order-guard';

/** A label of the ServiceAccount that marks PVCs as protected. Its value is the name of their StatefulSet. */
export const PROTECTION_LABEL = 'cdk8s-stateful/deletion-protection';

/** An annotation of that marker: the names of the PVCs, between spaces. `data-db-*` stands for each ordinal. */
export const PROTECTED_CLAIMS = 'cdk8s-stateful/protected-pvcs';

/** An annotation with the value `true`. It releases one PVC, or on the marker all of its PVCs and their namespace. */
export const RELEASE_ANNOTATION = 'cdk8s-stateful/may-be-deleted';

/** The arguments of `kubectl annotate KIND NAME` that release an object. */
export const RELEASE = `${RELEASE_ANNOTATION}=true`;

/** An annotation of the marker: the entries that an update may take from its list, between spaces. */
export const UNLIST_ANNOTATION = 'cdk8s-stateful/may-be-unlisted';

/** An annotation of a StatefulSet, for a dry run. The API server answers with a warning if the order guard sees it. */
export const CHECK_ANNOTATION = 'cdk8s-stateful/check';

/**
 * An annotation of a database's StatefulSet: the guards that its program has not asked for, between spaces, such as
 * `order deletionProtection`. A cluster without their policies is no fault.
 */
export const DEFAULT_GUARDS = 'cdk8s-stateful/default-guards';
