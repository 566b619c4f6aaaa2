// The settings and the runner only carry stated facts to an ObjectSet, so they need no other part of `facts`.
export { type ImagesProblem, readImages } from '../../../facts/stated/read';
export { NO_STATED_IMAGES, type StatedImages } from '../../../facts/stated/stated-images';
