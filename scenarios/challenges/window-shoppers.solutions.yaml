retries: [page-view, version-tokens, more-instances at pages, retry-elsewhere at router -> pages]
outlier-detection: [page-view, version-tokens, more-instances at pages, outlier-detection at router -> pages]
