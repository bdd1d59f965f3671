import{a as e,ut as t}from"./words.js";import{t as n}from"./Notice.js";import{En as r}from"./shared.js";function i({resource:i,children:a}){let[o,s]=[i.data.value,i.problem.value]
;return s?r(n,{kind:`error`,children:e(s.details)}):o===null?r(`p`,{class:`soft`,children:t(`loading`)}):a(o)}
export{i as t};