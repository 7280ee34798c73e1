import type { CallTreePicture } from '#/course/pictures/call-tree/call-tree';
import { PictureFrame } from '../PictureFrame';
import { usePicture } from '../use-picture';
import { Tree } from './Tree';
import { Waterfall } from './Waterfall';

export function CallTree({ picture }: { readonly picture: CallTreePicture }) {
  const state = usePicture(picture);
  const { drawing } = state.frame;
  const timelines = picture.frames.flatMap((frame) =>
    frame.drawing.type === 'timeline' ? [frame.drawing] : [],
  );
  return (
    <PictureFrame state={state}>
      {drawing.type === 'tree' ? (
        <Tree {...drawing} />
      ) : (
        <Waterfall drawing={drawing} all={timelines} parts={picture.shared.parts} />
      )}
    </PictureFrame>
  );
}
