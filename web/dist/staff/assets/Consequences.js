import{En as e,Ir as t,di as n}from"./shared.js";import{E as r,L as i,f as a,i as o,r as s,u as c,ut as l,x as u}from"./words.js";import{c as d,n as f,r as p}from"./Prose.js";import{t as m}from"./Link.js";import{t as h}from"./Notice.js";var g=20
;function _({outcome:r,entries:i=[]}){let{errors:o,warnings:c,retention:u}=r
;return e(n,{children:[e(x,{kind:`error`,findings:o,entries:i}),r.removes_own_access&&e(h,{kind:`warning`,children:l(`change.ownAccess`)}),u.map(({kind:n,service:r=``,keep:i,count:o,capped:c,effective_at:u})=>e(h,{kind:`warning`,children:[l(`retention.deletes.${n}`,{service:s({section:`service`,name:r}),keep:a({"x-kind":`duration`},i),time:t(u)}),` `,l(c?`retention.capped`:o>0?`retention.estimate`:`retention.none`,{count:o})]},`${n} ${r}`)),e(x,{kind:`warning`,findings:d(c),entries:i})]})}
function v({items:t,children:n}){return e(`ul`,{class:`admin-findings`,children:[t.slice(0,g).map((t,r)=>e(`li`,{children:n(t)},r)),t.length>g&&e(`li`,{children:l(`words.more`,{count:t.length-g})})]})}
function y({edit:e=-1,key:t,path:n},i){let a=i[e]
;if(a)return{entry:a,path:t?.split(`.`)??[]};let[o=``,...s]=n.replaceAll(`"`,``).split(`.`)
,c=s.findIndex((e,t)=>t>0&&u(o).properties?.[e])
,l=r(o)?0:o===`agent`?c<0?s.length:c:1
;return{entry:{section:o,name:s.slice(0,l).join(`.`)},path:s.slice(l)}}
function b({finding:t,entries:r}){let{entry:a,path:s}=y(t,r)
,{section:u,name:d}=a
,h={section:u,path:u===`flow`?[]:s}
,{line:g,message:_}=t
,v=g&&i.value?l(`change.line`,{line:g}):c(u,h.path)
;return e(n,{children:[u&&e(m,{to:p(h,d),children:[...new Set([o(a),v])].filter(Boolean).join(` · `)}),u&&`: `,e(f,{text:_,name:d,...h})]})}
function x({kind:t,findings:n,entries:r}){return n.length===0?null:e(`div`,{class:`admin-notice ${t}`,children:e(v,{items:n,children:t=>e(b,{finding:t,entries:r})})})}
export{x as n,_ as t};