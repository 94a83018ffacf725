// expect: Your code must define the function count
function cuont() {}
