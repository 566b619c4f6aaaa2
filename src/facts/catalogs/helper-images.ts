/** The image for steps of a server class that need tools which the server's image lacks. */
export const BUSYBOX = 'busybox:1.37.0';
/** The image for steps that use a bucket. It is based on Alpine, so it also has BusyBox's shell and tools. */
export const RCLONE = 'rclone/rclone:1.73.3';
