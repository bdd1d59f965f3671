import{Ct as e,Jn as t,X as n,Z as r,a as i,c as a,dt as o,lt as s,wn as c}from"./shared.js";import{T as l,f as u,i as d,o as f,v as p}from"./figures.js";var m=[`unit`,`service`,`channel`]
;function h({selection:{range:n,zone:r,filters:a}}){let f={...Object.fromEntries(Object.entries(a).filter(([e])=>m.includes(e))),from:n.from,to:n.to,zone:r}
,{data:p,problem:h}=o(()=>t(`GET /v1/knowledge/unanswered`,{query:f,timeoutMs:6e4}),u(f))
,_=p.value?.questions??[]
,v=[...new Set(_.map(({article:e})=>e))].map(e=>_.filter(({article:t})=>t===e)).sort((e,t)=>t.length-e.length)
,y=_.length>0&&c(e,{small:!0,onClick:()=>i(`questions.csv`,[[`question`,`articles`,`nearest`],..._.map(({text:e,article:t})=>[e,``,t??``])]),children:l(`unanswered.download`)})
;return c(d,{title:l(`unanswered.title`),note:l(`unanswered.note`),controls:y,children:[h.value&&c(`p`,{role:`alert`,children:s(h.value)}),p.value&&_.length===0&&c(`p`,{children:l(`unanswered.none`)}),v.map(e=>c(`div`,{class:`unanswered`,children:[c(`h3`,{children:e[0]?.title?l(`unanswered.near`,{title:e[0].title}):l(`unanswered.far`)}),c(`ul`,{children:e.map(e=>c(g,{question:e,zone:r},`${e.session} ${e.seq}`))})]},e[0]?.article))]})}
function g({question:{session:e,text:t,at:i,outcome:o,article:s},zone:d}){let m=(n,i)=>c(`a`,{href:`${r(`responses`)}?${u({tab:`articles`,...n})}`,onClick:()=>a(e,t),children:i})
;return c(`li`,{children:[c(`p`,{dir:`auto`,children:t}),c(`span`,{class:`soft`,children:f(o)}),c(`a`,{href:n({view:`all`,open:e}),title:l(`unanswered.open`),children:p(Date.parse(i),d)}),s&&m({article:s},l(`unanswered.improve`)),m({view:`new`},l(`unanswered.write`))]})}
export{h as Unanswered};