import{En as e,Jn as t,Q as n,Tt as r,Z as i,a,dt as o,l as s,pt as c}from"./shared.js";import{D as l,a as u,b as d,m as f,s as p}from"./figures.js";var m=[`unit`,`service`,`channel`]
;function h({selection:{range:n,zone:i,filters:a}}){let d={...Object.fromEntries(Object.entries(a).filter(([e])=>m.includes(e))),from:n.from,to:n.to,zone:i}
,{data:p,problem:h}=c(()=>t(`GET /v1/knowledge/unanswered`,{query:d,timeoutMs:6e4}),f(d))
,_=p.value?.questions??[]
,v=[...new Set(_.map(({article:e})=>e))].map(e=>_.filter(({article:t})=>t===e)).sort((e,t)=>t.length-e.length)
,y=_.length>0&&e(r,{small:!0,onClick:()=>s(`questions.csv`,[[`question`,`articles`,`nearest`],..._.map(({text:e,article:t})=>[e,``,t??``])]),children:l(`unanswered.download`)})
;return e(u,{title:l(`unanswered.title`),note:l(`unanswered.note`),controls:y,children:[h.value&&e(`p`,{role:`alert`,children:o(h.value)}),p.value&&_.length===0&&e(`p`,{children:l(`unanswered.none`)}),v.map(t=>e(`div`,{class:`unanswered`,children:[e(`h3`,{children:t[0]?.title?l(`unanswered.near`,{title:t[0].title}):l(`unanswered.far`)}),e(`ul`,{children:t.map(t=>e(g,{question:t,zone:i},`${t.session} ${t.seq}`))})]},t[0]?.article))]})}
function g({question:{session:t,text:r,at:o,outcome:s,article:c},zone:u}){let m=(i,o)=>e(`a`,{href:`${n(`responses`)}?${f({tab:`articles`,...i})}`,onClick:()=>a(t,r),children:o})
;return e(`li`,{children:[e(`p`,{dir:`auto`,children:r}),e(`span`,{class:`soft`,children:p(s)}),e(`a`,{href:i({view:`all`,open:t}),title:l(`unanswered.open`),children:d(Date.parse(o),u)}),c&&m({article:c},l(`unanswered.improve`)),m({view:`new`},l(`unanswered.write`))]})}
export{h as Unanswered};