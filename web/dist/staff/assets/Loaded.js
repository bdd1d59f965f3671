import{a,ut as n}from"./words.js";import{t}from"./Notice.js";import{yn as r}from"./shared.js";function i({resource:i,children:e}){let[o,s]=[i.data.value,i.problem.value]
;return s?r(t,{kind:`error`,children:a(s.details)}):o===null?r(`p`,{class:`soft`,children:n(`loading`)}):e(o)}
export{i as t};