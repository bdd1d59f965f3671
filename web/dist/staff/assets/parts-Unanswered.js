import{En as e,Jn as t,Q as n,Tt as r,Z as i,a,dt as o,l,pt as c}from"./shared.js";import{D as p,a as u,b as d,m,s}from"./figures.js";var f=[`unit`,`service`,`channel`]
;function h({selection:{range:n,zone:i,filters:a}}){let d={...Object.fromEntries(Object.entries(a).filter(([e])=>f.includes(e))),from:n.from,to:n.to,zone:i}
,{data:s,problem:h}=c(()=>t(`GET /v1/knowledge/unanswered`,{query:d,timeoutMs:6e4}),m(d))
,_=s.value?.questions??[]
,v=[...new Set(_.map(({article:e})=>e))].map(e=>_.filter(({article:t})=>t===e)).sort((e,t)=>t.length-e.length)
,y=_.length>0&&e(r,{small:!0,onClick:()=>l(`questions.csv`,[[`question`,`articles`,`nearest`],..._.map(({text:e,article:t})=>[e,``,t??``])]),children:p(`unanswered.download`)})
;return e(u,{title:p(`unanswered.title`),note:p(`unanswered.note`),controls:y,children:[h.value&&e(`p`,{role:`alert`,children:o(h.value)}),s.value&&_.length===0&&e(`p`,{children:p(`unanswered.none`)}),v.map(t=>e(`div`,{class:`unanswered`,children:[e(`h3`,{children:t[0]?.title?p(`unanswered.near`,{title:t[0].title}):p(`unanswered.far`)}),e(`ul`,{children:t.map(t=>e(g,{question:t,zone:i},`${t.session} ${t.seq}`))})]},t[0]?.article))]})}
function g({question:{session:t,text:r,at:o,outcome:l,article:c},zone:u}){let f=(i,o)=>e(`a`,{href:`${n(`responses`)}?${m({tab:`articles`,...i})}`,onClick:()=>a(t,r),children:o})
;return e(`li`,{children:[e(`p`,{dir:`auto`,children:r}),e(`span`,{class:`soft`,children:s(l)}),e(`a`,{href:i({view:`all`,open:t}),title:p(`unanswered.open`),children:d(Date.parse(o),u)}),c&&f({article:c},p(`unanswered.improve`)),f({view:`new`},p(`unanswered.write`))]})}
export{h as Unanswered};