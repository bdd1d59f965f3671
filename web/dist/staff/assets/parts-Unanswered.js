import{U as e,Vn as t,W as i,at as r,n,o,rt as u,vt as p,yn as c}from"./shared.js";import{D as l,a,b as d,m,s}from"./figures.js";var f=[`unit`,`service`,`channel`]
;function h({selection:{range:e,zone:i,filters:n}}){let d={...Object.fromEntries(Object.entries(n).filter(([e])=>f.includes(e))),from:e.from,to:e.to,zone:i}
,{data:s,problem:h}=r(()=>t(`GET /v1/knowledge/unanswered`,{query:d,timeoutMs:6e4}),m(d))
,_=s.value?.questions??[]
,v=[...new Set(_.map(({article:e})=>e))].map(e=>_.filter(({article:t})=>t===e)).sort((e,t)=>t.length-e.length)
,y=_.length>0&&c(p,{small:!0,onClick:()=>o(`questions.csv`,[[`question`,`articles`,`nearest`],..._.map(({text:e,article:t})=>[e,``,t??``])]),children:l(`unanswered.download`)})
;return c(a,{title:l(`unanswered.title`),note:l(`unanswered.note`),controls:y,children:[h.value&&c(`p`,{role:`alert`,children:u(h.value)}),s.value&&_.length===0&&c(`p`,{children:l(`unanswered.none`)}),v.map(e=>c(`div`,{class:`unanswered`,children:[c(`h3`,{children:e[0]?.title?l(`unanswered.near`,{title:e[0].title}):l(`unanswered.far`)}),c(`ul`,{children:e.map(e=>c(g,{question:e,zone:i},`${e.session} ${e.seq}`))})]},e[0]?.article))]})}
function g({question:{session:t,text:r,at:o,outcome:u,article:p},zone:a}){let f=(e,o)=>c(`a`,{href:`${i(`responses`)}?${m({tab:`articles`,...e})}`,onClick:()=>n(t,r),children:o})
;return c(`li`,{children:[c(`p`,{dir:`auto`,children:r}),c(`span`,{class:`soft`,children:s(u)}),c(`a`,{href:e({view:`all`,open:t}),title:l(`unanswered.open`),children:d(Date.parse(o),a)}),p&&f({article:p},l(`unanswered.improve`)),f({view:`new`},l(`unanswered.write`))]})}
export{h as Unanswered};