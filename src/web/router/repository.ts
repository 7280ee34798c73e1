/** The address of the source, set during the build. A copy without it links to no repository. */
export const repository: string | undefined = import.meta.env.FAULTLINE_REPOSITORY;
