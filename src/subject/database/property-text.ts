/** Decides which values the properties of a database show: in their annotation, in `plan` and in `overview`. */
import { isRecordedChoice } from '../../images/parameters/table';
import { itemsIn, listText, type Properties } from '../../manifest/properties';
import { maySuggestSecret } from '../../manifest/secrets/names';
import { hiddenText, isHiddenText, isPublicText, isPublicValue } from '../../manifest/secrets/public-values';

/** Maps whose keys and values are the user's own. */
const FREE_MAP =
  /(?:^|\.)(?:parameters|urlParameters|configuration|encryptedData|env|envVariables|environment|files)\./;
const ANNOTATION = /(?:^|\.)annotations\.|^workload\.(?:podM|m)etadata\./;
const FREE_LIST = /(?:Lines|args|command|initialize)$/;
/** The other fields of the API name something. This has no login, and no sign of a placeholder of Flux or Helm. */
const NAME = /^[\w./:+,* -]{0,200}(?:@sha256:\w+)?$/;

/** Undefined for a field of the API, and otherwise whether the user's own setting is known to be harmless. */
function isPublicSetting(path: string, text: string): boolean | undefined {
  const map = FREE_MAP.exec(path);
  const annotation = ANNOTATION.exec(path);
  if (annotation !== null)
    return isPublicValue(['annotations', path.slice(annotation.index + annotation[0].length)], text);
  if (map === null && !FREE_LIST.test(path)) return undefined;
  // A line of configuration has the name of its setting in it.
  const [name, value = ''] = map ? [path.slice(map.index + map[0].length), text] : text.split(/ (.*)/s);
  if (map === null && (!path.endsWith('Lines') || value === '' || !/^[\w.-]+$/.test(name))) return false;
  return isPublicText(name, value) || (!maySuggestSecret(name) && isRecordedChoice(name, value));
}

/** JavaScript lets a program add a field that the API lacks, such as `secretAccessKey`. */
function isPublicField(path: string, text: string): boolean {
  const name = path.slice(path.lastIndexOf('.') + 1);
  return (
    !maySuggestSecret(name) || name === 'remoteKey' || /^(?:true|false)$/.test(text) || isPublicValue([name], text)
  );
}

/** The text itself, or its checksum. */
export const propertyText = (path: string, text: string): string =>
  (isPublicSetting(path, text) ?? isPublicField(path, text)) && NAME.test(text) ? text : hiddenText(text);

/** Releases up to 1.7.0 wrote any short words of a setting into the annotation. */
export function publicProperties(properties: Properties): Properties {
  return new Map(
    [...properties].map(([path, value]) => {
      const shown = (text: string): string =>
        isHiddenText(text) || isPublicSetting(path, text) !== false ? text : hiddenText(text);
      const items = itemsIn(value);
      return [path, items === undefined ? shown(value) : listText(items.map(shown))];
    }),
  );
}
