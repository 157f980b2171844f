# Only the library. compose.yaml mounts the program.
FROM python:3.11-slim
RUN pip install --no-cache-dir ib_async==2.0.1
USER nobody
CMD ["python", "-u", "/app/trader.py"]
