import os

REDIS_URL = os.getenv("REDIS_URL", "redis://:dev-redis-password@localhost:6379/0")
