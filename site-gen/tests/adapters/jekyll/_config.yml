title: Ferry
exclude: [internal]
