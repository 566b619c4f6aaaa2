import type { IConstruct } from 'constructs';
import type { Declaration } from './declaration';
import type { DeclarationProblem } from './problem';
import { readImages } from '../../facts/stated/read';
import { StatedImages } from '../../facts/stated/stated-images';
import { IMAGES_ANNOTATION } from '../../model/identity/labels';
import { formatPath } from '../../model/values/json';
import { ClusterContext } from '../cluster-context';

/** The facts that the context states for the constructs of one chart, and the mistakes in them. */
export function statedImagesOf(constructs: readonly IConstruct[]): {
  images: StatedImages;
  problems: DeclarationProblem[];
} {
  const read = contextValuesOf(constructs).map(readImages);
  const problems = read.flatMap((each) => each.problems);
  return {
    images: new StatedImages(new Map(read.flatMap(({ images }) => [...images.entries]))),
    problems: problems.map(({ path, message, fix }) => ({
      ruleId: 'target',
      field: 'ClusterContext.IMAGES',
      message: `${formatPath(['images', ...path])}: ${message}`,
      fix,
    })),
  };
}

/** Records the prop `imageFacts` in an annotation, because the rules read only manifests. */
export function declareImageFacts(facts: object, declaration: Declaration): void {
  const { problems } = readImages(facts);
  declaration.report(
    ...problems.map(({ path, message, fix }) => ({ field: formatPath(['imageFacts', ...path]), message, fix })),
  );
  declaration.subject.metadata.addAnnotation(IMAGES_ANNOTATION, JSON.stringify(facts));
}

/** The values of all scopes, the widest first, so that a chart adds to the facts of its app instead of hiding them. */
function contextValuesOf(constructs: readonly IConstruct[]): unknown[] {
  const valueIn = ({ node }: IConstruct): unknown => node.tryGetContext(ClusterContext.IMAGES);
  const withFacts = constructs.filter((construct) => valueIn(construct) !== undefined);
  return [...new Set(withFacts.flatMap(({ node }) => node.scopes.map(valueIn)))];
}
