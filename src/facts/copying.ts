import { serverOf } from '.';
import { manualPage } from '../text/manual';

/** The guide to copying the data of a running server into a server class. */
export const COPYING_PAGE = manualPage('guides/copying.md');
/** The section of that guide for a server that runs in a Deployment. */
export const LEAVING_DEPLOYMENT_PAGE = `${COPYING_PAGE}#leave-a-deployment`;

/** The class that can copy a running server of this image, if there is one. */
export function classThatCopies(image: string): string | undefined {
  const serverClass = serverOf(image)?.software.serverClass;
  return serverClass?.copies ? serverClass.name : undefined;
}
