// The settings and the runner only carry stated facts to an ObjectSet, so they need no other part of `software`.
export { type ImagesProblem, readImages } from '../../software/stated/read';
export { NO_STATED_IMAGES, type StatedImages } from '../../software/stated/stated-images';
