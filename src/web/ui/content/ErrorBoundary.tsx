/** Catches render errors in its children and shows a fallback in their place. */
import { Component, type ReactNode } from 'react';

export interface Failure {
  readonly error: unknown;
  readonly message: string;
  /** Renders the children again. */
  readonly retry: () => void;
}

export interface ErrorBoundaryProps {
  fallback: (failure: Failure) => ReactNode;
  /** Clears the error when it changes. */
  resetKey?: string | undefined;
  children: ReactNode;
}

interface State {
  failure: { readonly error: unknown } | null;
}

export class ErrorBoundary extends Component<ErrorBoundaryProps, State> {
  override state: State = { failure: null };

  static getDerivedStateFromError(error: unknown): State {
    return { failure: { error } };
  }

  override componentDidUpdate(previous: ErrorBoundaryProps): void {
    if (this.state.failure !== null && previous.resetKey !== this.props.resetKey)
      this.setState({ failure: null });
  }

  override render(): ReactNode {
    const { failure } = this.state;
    if (failure === null) return this.props.children;
    const { error } = failure;
    const message = error instanceof Error ? error.message : String(error);
    return this.props.fallback({ error, message, retry: () => this.setState({ failure: null }) });
  }
}
