import{U as e,W as t,a as n,c as r,gn as i,gt as a,it as o,nt as s,zn as c}from"./shared.js";import{D as l,b as u,i as d,o as f,p}from"./figures.js";var m=[`unit`,`service`,`channel`]
;function h({selection:{range:e,zone:t,filters:r}}){let u={...Object.fromEntries(Object.entries(r).filter(([e])=>m.includes(e))),from:e.from,to:e.to,zone:t}
,{data:f,problem:h}=o(()=>c(`GET /v1/knowledge/unanswered`,{query:u,timeoutMs:6e4}),p(u))
,_=f.value?.questions??[]
,v=[...new Set(_.map(({article:e})=>e))].map(e=>_.filter(({article:t})=>t===e)).sort((e,t)=>t.length-e.length)
,y=_.length>0&&i(a,{small:!0,onClick:()=>n(`questions.csv`,[[`question`,`articles`,`nearest`],..._.map(({text:e,article:t})=>[e,``,t??``])]),children:l(`unanswered.download`)})
;return i(d,{title:l(`unanswered.title`),note:l(`unanswered.note`),controls:y,children:[h.value&&i(`p`,{role:`alert`,children:s(h.value)}),f.value&&_.length===0&&i(`p`,{children:l(`unanswered.none`)}),v.map(e=>i(`div`,{class:`unanswered`,children:[i(`h3`,{children:e[0]?.title?l(`unanswered.near`,{title:e[0].title}):l(`unanswered.far`)}),i(`ul`,{children:e.map(e=>i(g,{question:e,zone:t},`${e.session} ${e.seq}`))})]},e[0]?.article))]})}
function g({question:{session:n,text:a,at:o,outcome:s,article:c},zone:d}){let m=(e,n)=>i(`a`,{href:`${t(`responses`)}?${p({tab:`articles`,...e})}`,onClick:()=>r(a),children:n})
;return i(`li`,{children:[i(`p`,{dir:`auto`,children:a}),i(`span`,{class:`soft`,children:f(s)}),i(`a`,{href:e({view:`all`,open:n}),title:l(`unanswered.open`),children:u(Date.parse(o),d)}),c&&m({article:c},l(`unanswered.improve`)),m({view:`new`},l(`unanswered.write`))]})}
export{h as Unanswered};