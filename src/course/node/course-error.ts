/** The course's files are at fault. The message names the file, and says what to change. */
export class CourseError extends Error {}
