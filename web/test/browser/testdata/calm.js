// Limits requestAnimationFrame to about ten frames a second instead of sixty. Without a GPU, every frame costs CPU
// time that the parallel tests need.
(() => {
  const draw = globalThis.requestAnimationFrame.bind(globalThis);
  const drop = globalThis.cancelAnimationFrame.bind(globalThis);
  const asked = new Map();
  globalThis.requestAnimationFrame = (callback) => {
    const id = setTimeout(() => {
      const frame = draw((now) => {
        asked.delete(id);
        callback(now);
      });
      asked.set(id, frame);
    }, 90);
    return id;
  };
  globalThis.cancelAnimationFrame = (id) => {
    clearTimeout(id);
    drop(asked.get(id));
    asked.delete(id);
  };
})();
