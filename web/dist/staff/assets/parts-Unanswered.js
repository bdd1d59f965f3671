import{$ as e,Jn as t,Q as n,Tn as r,Tt as i,a,c as o,dt as s,pt as c}from"./shared.js";import{D as l,b as u,i as d,o as f,p}from"./figures.js";var m=[`unit`,`service`,`channel`]
;function h({selection:{range:e,zone:n,filters:o}}){let u={...Object.fromEntries(Object.entries(o).filter(([e])=>m.includes(e))),from:e.from,to:e.to,zone:n}
,{data:f,problem:h}=c(()=>t(`GET /v1/knowledge/unanswered`,{query:u,timeoutMs:6e4}),p(u))
,_=f.value?.questions??[]
,v=[...new Set(_.map(({article:e})=>e))].map(e=>_.filter(({article:t})=>t===e)).sort((e,t)=>t.length-e.length)
,y=_.length>0&&r(i,{small:!0,onClick:()=>a(`questions.csv`,[[`question`,`articles`,`nearest`],..._.map(({text:e,article:t})=>[e,``,t??``])]),children:l(`unanswered.download`)})
;return r(d,{title:l(`unanswered.title`),note:l(`unanswered.note`),controls:y,children:[h.value&&r(`p`,{role:`alert`,children:s(h.value)}),f.value&&_.length===0&&r(`p`,{children:l(`unanswered.none`)}),v.map(e=>r(`div`,{class:`unanswered`,children:[r(`h3`,{children:e[0]?.title?l(`unanswered.near`,{title:e[0].title}):l(`unanswered.far`)}),r(`ul`,{children:e.map(e=>r(g,{question:e,zone:n},`${e.session} ${e.seq}`))})]},e[0]?.article))]})}
function g({question:{session:t,text:i,at:a,outcome:s,article:c},zone:d}){let m=(n,a)=>r(`a`,{href:`${e(`responses`)}?${p({tab:`articles`,...n})}`,onClick:()=>o(t,i),children:a})
;return r(`li`,{children:[r(`p`,{dir:`auto`,children:i}),r(`span`,{class:`soft`,children:f(s)}),r(`a`,{href:n({view:`all`,open:t}),title:l(`unanswered.open`),children:u(Date.parse(a),d)}),c&&m({article:c},l(`unanswered.improve`)),m({view:`new`},l(`unanswered.write`))]})}
export{h as Unanswered};