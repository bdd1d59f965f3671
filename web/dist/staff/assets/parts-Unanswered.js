import{I as e,L as t,Y as n,Z as r,a as i,c as a,kn as o,ln as s,lt as c}from"./shared.js";import{D as l,b as u,i as d,o as f,p}from"./figures.js";var m=[`unit`,`service`,`channel`]
;function h({selection:{range:e,zone:t,filters:a}}){let u={...Object.fromEntries(Object.entries(a).filter(([e])=>m.includes(e))),from:e.from,to:e.to,zone:t}
,{data:f,problem:h}=r(()=>o(`GET /v1/knowledge/unanswered`,{query:u,timeoutMs:6e4}),p(u))
,_=f.value?.questions??[]
,v=[...new Set(_.map(({article:e})=>e))].map(e=>_.filter(({article:t})=>t===e)).sort((e,t)=>t.length-e.length)
,y=_.length>0&&s(c,{small:!0,onClick:()=>i(`questions.csv`,[[`question`,`articles`,`nearest`],..._.map(({text:e,article:t})=>[e,``,t??``])]),children:l(`unanswered.download`)})
;return s(d,{title:l(`unanswered.title`),note:l(`unanswered.note`),controls:y,children:[h.value&&s(`p`,{role:`alert`,children:n(h.value)}),f.value&&_.length===0&&s(`p`,{children:l(`unanswered.none`)}),v.map(e=>s(`div`,{class:`unanswered`,children:[s(`h3`,{children:e[0]?.title?l(`unanswered.near`,{title:e[0].title}):l(`unanswered.far`)}),s(`ul`,{children:e.map(e=>s(g,{question:e,zone:t},`${e.session} ${e.seq}`))})]},e[0]?.article))]})}
function g({question:{session:n,text:r,at:i,outcome:o,article:c},zone:d}){let m=(e,n)=>s(`a`,{href:`${t(`responses`)}?${p({tab:`articles`,...e})}`,onClick:()=>a(r),children:n})
;return s(`li`,{children:[s(`p`,{dir:`auto`,children:r}),s(`span`,{class:`soft`,children:f(o)}),s(`a`,{href:e({view:`all`,open:n}),title:l(`unanswered.open`),children:u(Date.parse(i),d)}),c&&m({article:c},l(`unanswered.improve`)),m({view:`new`},l(`unanswered.write`))]})}
export{h as Unanswered};