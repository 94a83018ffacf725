module example.org/ferry/v2
