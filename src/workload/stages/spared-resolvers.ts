import { type ApiObject, App, type IResolver, ResolutionContext } from 'cdk8s';
import type { Json } from '../../model/values/json';

const BUILT_IN_RESOLVERS = 3;

export function hasCustomResolvers(object: ApiObject): boolean {
  return App.of(object).resolvers.length > BUILT_IN_RESOLVERS;
}

/**
 * Renders a workload that is not ours, but leaves the tokens in the images, commands and variables of its containers as
 * they are. No error of ours rests on those, and a resolver may call a cloud's API for each token, every time.
 */
export function withUnresolvedContainers(object: ApiObject): Json {
  const resolvers = App.of(object).resolvers.map((resolver) => sparing(resolver, object));
  // cdk8s takes the resolvers from the root of the tree, so this view of the object is its own root.
  const node = Object.create(object.node, { scope: { value: undefined }, path: { value: object.node.path } });
  return Object.create(object, { node: { value: node }, resolvers: { value: resolvers } }).toJson();
}

function sparing(resolver: IResolver, object: ApiObject): IResolver {
  return {
    resolve(context) {
      if (typeof context.value === 'string' && isTextOfContainer(context.key)) return;
      const ofObject = new ResolutionContext(object, context.key, context.value);
      resolver.resolve(ofObject);
      if (ofObject.replaced) context.replaceValue(ofObject.replacedValue);
    },
  };
}

function isTextOfContainer(key: readonly string[]): boolean {
  return /\.(?:containers|initContainers)\.\d+\.(?:image|(?:command|args)\.\d+|env\.\d+\.value)$/.test(key.join('.'));
}
