import type { App } from '../app.ts';

export const django: App = {
  packages: {
    make: '4.3',
    'python3-django': '3.2.25',
    'python3-django-redis': '5.2.0',
    'python3-celery': '5.2.6',
    'python3-redis': '4.3.4',
  },
  command: ['make', '-j2', 'web', 'worker'],
  env: { DJANGO_SETTINGS_MODULE: 'settings' },
  urlIn: 'environment',
  hasWorker: true,
  files: {
    'requirements.txt': 'django\ndjango-redis\ncelery\n',
    Makefile: `web:
\tpython3 -m django runserver 3000
worker:
\tpython3 -m celery -A shop worker --concurrency 1
`,
    'settings.py': `import os

DEBUG = True
SECRET_KEY = "only for tests"
ROOT_URLCONF = "shop"
CACHES = {"default": {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": os.environ["REDIS_URL"]}}
CELERY_BROKER_URL = os.environ["REDIS_URL"]
`,
    'shop.py': `from celery import Celery
from django.core.cache import cache
from django.http import HttpResponse
from django.urls import path

app = Celery("shop", config_source="django.conf:settings", namespace="CELERY")

@app.task
def ship(item):
    cache.set("shipped", item)

def cached(request):
    cache.set("item", request.GET["item"])
    return HttpResponse(cache.get("item"))

def order(request):
    ship.delay(request.GET["item"])
    return HttpResponse(request.GET["item"])

def shipped(request):
    return HttpResponse(cache.get("shipped"))

urlpatterns = [path("cache", cached), path("order", order), path("shipped", shipped)]
`,
  },
};
