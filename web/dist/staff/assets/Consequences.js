import{Er as e,ti as m,yn as o}from"./shared.js";import{E as d,L as s,S as a,f,i,r,u,ut as l}from"./words.js";import{c,n,r as p}from"./Prose.js";import{t}from"./Link.js";import{t as h}from"./Notice.js";var g=20
;function _({outcome:d,entries:s=[]}){let{errors:a,warnings:i,retention:u}=d
;return o(m,{children:[o(x,{kind:`error`,findings:a,entries:s}),d.removes_own_access&&o(h,{kind:`warning`,children:l(`change.ownAccess`)}),u.map(({kind:m,service:d=``,keep:s,count:a,capped:i,effective_at:u})=>o(h,{kind:`warning`,children:[l(`retention.deletes.${m}`,{service:r({section:`service`,name:d}),keep:f({"x-kind":`duration`},s),time:e(u)}),` `,l(i?`retention.capped`:a>0?`retention.estimate`:`retention.none`,{count:a})]},`${m} ${d}`)),o(x,{kind:`warning`,findings:c(i),entries:s})]})}
function v({items:e,children:m}){return o(`ul`,{class:`admin-findings`,children:[e.slice(0,g).map((e,d)=>o(`li`,{children:m(e)},d)),e.length>g&&o(`li`,{children:l(`words.more`,{count:e.length-g})})]})}
function y({edit:e=-1,key:m,path:o},s){let f=s[e]
;if(f)return{entry:f,path:m?.split(`.`)??[]};let[i=``,...r]=o.replaceAll(`"`,``).split(`.`)
,u=r.findIndex((e,m)=>m>0&&a(i).properties?.[e])
,l=d(i)?0:i===`agent`?u<0?r.length:u:1
;return{entry:{section:i,name:r.slice(0,l).join(`.`)},path:r.slice(l)}}
function b({finding:e,entries:d}){let{entry:a,path:f}=y(e,d)
,{section:r,name:c}=a
,h={section:r,path:r===`flow`?[]:f}
,{line:g,message:_}=e
,v=g&&s.value?l(`change.line`,{line:g}):u(r,h.path)
;return o(m,{children:[r&&o(t,{to:p(h,c),children:[...new Set([i(a),v])].filter(Boolean).join(` · `)}),r&&`: `,o(n,{text:_,name:c,...h})]})}
function x({kind:e,findings:m,entries:d}){return m.length===0?null:o(`div`,{class:`admin-notice ${e}`,children:o(v,{items:m,children:e=>o(b,{finding:e,entries:d})})})}
export{x as n,_ as t};