package io.understudy.bundle.authority;

/** A result, and the state that records what was created for it. */
record WithState<T>(State state, T value) {}
