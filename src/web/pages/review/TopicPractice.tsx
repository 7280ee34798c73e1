import { useState } from 'react';
import { coreLessons, type Topic, topics } from '#/web/pages/course/course-outline';
import { getProgressStore } from '#/web/progress';
import { Button, ButtonRow, Status } from '#/web/ui';
import { loadPools } from './load-pools';
import styles from './ReviewPage.module.css';
import { type SelectedQuestion, selectTopic } from './select-questions';

/** Starts a sitting on any topic, whether or not its lessons are finished. */
export function TopicPractice({ onStart }: { onStart: (questions: readonly SelectedQuestion[]) => void }) {
  const [status, setStatus] = useState<'idle' | 'loading' | 'failed'>('idle');
  async function start({ lessons }: Topic): Promise<void> {
    setStatus('loading');
    const { ready, store } = getProgressStore();
    const [{ pools }] = await Promise.all([loadPools(lessons.map(({ slug }) => slug)), ready]);
    if (pools.length === 0) return setStatus('failed');
    onStart(
      selectTopic(
        pools,
        store.getState().progress,
        coreLessons.map(({ slug }) => slug),
      ),
    );
  }
  const texts = {
    idle: 'A few questions at a time, with new ones first. You don’t need to finish the lessons.',
    loading: 'Loading the questions…',
    failed: 'These lessons couldn’t be loaded. Check your connection, and reload the page.',
  };
  return (
    <section className={styles.topics}>
      <h2>Practise a topic now</h2>
      <Status>{texts[status]}</Status>
      <ButtonRow label="Topics">
        {topics.map((topic) => (
          <Button key={topic.id} unavailable={status === 'loading'} onClick={() => void start(topic)}>
            {topic.title}
          </Button>
        ))}
      </ButtonRow>
    </section>
  );
}
