/** Designs against promises, beside the run of the picked cell. */

import type { GridPicture } from '#/course/pictures/grid';
import { PictureFrame } from '../PictureFrame';
import { Reserve } from '../primitives/Reserve';
import { getSmallGeometry, SmallTimeline } from '../timeline/SmallTimeline';
import { usePicture } from '../use-picture';
import styles from './Grid.module.css';
import { GridTable } from './GridTable';

/** The distance between the first and the last lane, and the least between two, in pixels. */
const LANES_HEIGHT = 136;
const MIN_LANE_GAP = 76;

export function Grid({ picture }: { readonly picture: GridPicture }) {
  const state = usePicture(picture);
  const { rows, columns, lanes } = picture.shared;
  const { run } = state.frame.drawing;
  const cell = state.getControl('cell');
  const gaps = lanes.slice(1).map(() => Math.max(MIN_LANE_GAP, LANES_HEIGHT / (lanes.length - 1)));
  return (
    <PictureFrame state={state}>
      <div className={styles.layout}>
        <div data-control="cell">
          <GridTable
            columns={columns}
            rows={rows.map((label, row) => ({
              label,
              cells: columns.map((_, i) => state.peek({ cell: row * columns.length + i }).drawing.status),
            }))}
            picked={cell}
          />
        </div>
        {run && (
          <div>
            <Reserve
              className={styles.heading}
              alternatives={[rows.reduce((a, b) => (b.length > a.length ? b : a))]}
            >
              {rows[Math.floor(cell.index / columns.length)]}
            </Reserve>
            <SmallTimeline lanes={lanes} run={run} geometry={getSmallGeometry(gaps)} />
          </div>
        )}
      </div>
    </PictureFrame>
  );
}
