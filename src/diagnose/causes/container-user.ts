/** The user that a container runs as. */
import { imageFactsOf } from '../../images/data-folders';
import type { PodSecurityContext, PodSpec, SecurityContext } from '../../manifest/api/types';
import type { LiveContainer } from '../live/pod';
import { findContainer, ofImage } from '../live/pod';

export const securityOf = (spec: PodSpec, container: string): PodSecurityContext & SecurityContext => ({
  ...spec.securityContext,
  ...findContainer(spec, container)?.securityContext,
});

export const userOf = ({ image }: LiveContainer): number | undefined => {
  const facts = imageFactsOf(ofImage(image));
  return (image.includes('alpine') ? facts?.alpineUser : undefined) ?? facts?.user;
};
