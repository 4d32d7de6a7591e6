/** Goal: the real tools do what `plan` says. The tests share one control plane, and each has a namespace of its own. */
import { growClaims } from './real-growth';
import { RECIPES, followRecipe } from './real-recipes';
import { annotateClaim, dropDefinition, dropNamespace, runTrial } from './real-table';
import { Tools } from './tools';
import { TRIALS } from './trials';

// Concurrent tests start before `beforeAll` has ended.
const started = Tools.start();
afterAll(async () => (await started).end());

// Tests that wait long come first.
test.concurrent('a definition takes the resource of another unit along, and the claim that this owns', async () =>
  dropDefinition(await started));

test.concurrent('one merge grows the claims of a database under Argo CD, and none is pruned', async () =>
  growClaims(await started));

test.concurrent.each(RECIPES)('a refused $change under $setup', async (recipe) => followRecipe(await started, recipe));

test.concurrent('a Namespace takes the claim of another unit along, whatever its marks', async () =>
  dropNamespace(await started));

test.concurrent('the printed command keeps a claim from Helm', async () => annotateClaim(await started));

test.concurrent.each(TRIALS)('$tool: $name', async (trial) => runTrial(await started, trial));
