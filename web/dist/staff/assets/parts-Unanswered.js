import{En as e,Q as t,Tt as n,Z as r,Zn as i,a,c as o,dt as s,pt as c}from"./shared.js";import{E as l,i as u,o as d,p as f,y as p}from"./figures.js";var m=[`unit`,`service`,`channel`]
;function h({selection:{range:t,zone:r,filters:o}}){let d={...Object.fromEntries(Object.entries(o).filter(([e])=>m.includes(e))),from:t.from,to:t.to,zone:r}
,{data:p,problem:h}=c(()=>i(`GET /v1/knowledge/unanswered`,{query:d,timeoutMs:6e4}),f(d))
,_=p.value?.questions??[]
,v=[...new Set(_.map(({article:e})=>e))].map(e=>_.filter(({article:t})=>t===e)).sort((e,t)=>t.length-e.length)
,y=_.length>0&&e(n,{small:!0,onClick:()=>a(`questions.csv`,[[`question`,`articles`,`nearest`],..._.map(({text:e,article:t})=>[e,``,t??``])]),children:l(`unanswered.download`)})
;return e(u,{title:l(`unanswered.title`),note:l(`unanswered.note`),controls:y,children:[h.value&&e(`p`,{role:`alert`,children:s(h.value)}),p.value&&_.length===0&&e(`p`,{children:l(`unanswered.none`)}),v.map(t=>e(`div`,{class:`unanswered`,children:[e(`h3`,{children:t[0]?.title?l(`unanswered.near`,{title:t[0].title}):l(`unanswered.far`)}),e(`ul`,{children:t.map(t=>e(g,{question:t,zone:r},`${t.session} ${t.seq}`))})]},t[0]?.article))]})}
function g({question:{session:n,text:i,at:a,outcome:s,article:c},zone:u}){let m=(r,a)=>e(`a`,{href:`${t(`responses`)}?${f({tab:`articles`,...r})}`,onClick:()=>o(n,i),children:a})
;return e(`li`,{children:[e(`p`,{dir:`auto`,children:i}),e(`span`,{class:`soft`,children:d(s)}),e(`a`,{href:r({view:`all`,open:n}),title:l(`unanswered.open`),children:p(Date.parse(a),u)}),c&&m({article:c},l(`unanswered.improve`)),m({view:`new`},l(`unanswered.write`))]})}
export{h as Unanswered};