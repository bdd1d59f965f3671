import{En as e,Q as t,Tt as n,Xn as r,Z as i,a,c as o,dt as s,pt as c}from"./shared.js";import{T as l,f as u,i as d,o as f,v as p}from"./figures.js";var m=[`unit`,`service`,`channel`]
;function h({selection:{range:t,zone:i,filters:o}}){let f={...Object.fromEntries(Object.entries(o).filter(([e])=>m.includes(e))),from:t.from,to:t.to,zone:i}
,{data:p,problem:h}=c(()=>r(`GET /v1/knowledge/unanswered`,{query:f,timeoutMs:6e4}),u(f))
,_=p.value?.questions??[]
,v=[...new Set(_.map(({article:e})=>e))].map(e=>_.filter(({article:t})=>t===e)).sort((e,t)=>t.length-e.length)
,y=_.length>0&&e(n,{small:!0,onClick:()=>a(`questions.csv`,[[`question`,`articles`,`nearest`],..._.map(({text:e,article:t})=>[e,``,t??``])]),children:l(`unanswered.download`)})
;return e(d,{title:l(`unanswered.title`),note:l(`unanswered.note`),controls:y,children:[h.value&&e(`p`,{role:`alert`,children:s(h.value)}),p.value&&_.length===0&&e(`p`,{children:l(`unanswered.none`)}),v.map(t=>e(`div`,{class:`unanswered`,children:[e(`h3`,{children:t[0]?.title?l(`unanswered.near`,{title:t[0].title}):l(`unanswered.far`)}),e(`ul`,{children:t.map(t=>e(g,{question:t,zone:i},`${t.session} ${t.seq}`))})]},t[0]?.article))]})}
function g({question:{session:n,text:r,at:a,outcome:s,article:c},zone:d}){let m=(i,a)=>e(`a`,{href:`${t(`responses`)}?${u({tab:`articles`,...i})}`,onClick:()=>o(n,r),children:a})
;return e(`li`,{children:[e(`p`,{dir:`auto`,children:r}),e(`span`,{class:`soft`,children:f(s)}),e(`a`,{href:i({view:`all`,open:n}),title:l(`unanswered.open`),children:p(Date.parse(a),d)}),c&&m({article:c},l(`unanswered.improve`)),m({view:`new`},l(`unanswered.write`))]})}
export{h as Unanswered};