import{En as e,Nr as m,ci as o}from"./shared.js";import{D as d,L as s,S as a,f,i,r,u,ut as l}from"./words.js";import{c,n,r as p}from"./Prose.js";import{t}from"./Link.js";import{t as h}from"./Notice.js";var g=20
;function _({outcome:d,entries:s=[]}){let{errors:a,warnings:i,retention:u}=d
;return e(o,{children:[e(x,{kind:`error`,findings:a,entries:s}),d.removes_own_access&&e(h,{kind:`warning`,children:l(`change.ownAccess`)}),u.map(({kind:o,service:d=``,keep:s,count:a,capped:i,effective_at:u})=>e(h,{kind:`warning`,children:[l(`retention.deletes.${o}`,{service:r({section:`service`,name:d}),keep:f({"x-kind":`duration`},s),time:m(u)}),` `,l(i?`retention.capped`:a>0?`retention.estimate`:`retention.none`,{count:a})]},`${o} ${d}`)),e(x,{kind:`warning`,findings:c(i),entries:s})]})}
function v({items:m,children:o}){return e(`ul`,{class:`admin-findings`,children:[m.slice(0,g).map((m,d)=>e(`li`,{children:o(m)},d)),m.length>g&&e(`li`,{children:l(`words.more`,{count:m.length-g})})]})}
function y({edit:e=-1,key:m,path:o},s){let f=s[e]
;if(f)return{entry:f,path:m?.split(`.`)??[]};let[i=``,...r]=o.replaceAll(`"`,``).split(`.`)
,u=r.findIndex((e,m)=>m>0&&a(i).properties?.[e])
,l=d(i)?0:i===`agent`?u<0?r.length:u:1
;return{entry:{section:i,name:r.slice(0,l).join(`.`)},path:r.slice(l)}}
function b({finding:m,entries:d}){let{entry:a,path:f}=y(m,d)
,{section:r,name:c}=a
,h={section:r,path:r===`flow`?[]:f}
,{line:g,message:_}=m
,v=g&&s.value?l(`change.line`,{line:g}):u(r,h.path)
;return e(o,{children:[r&&e(t,{to:p(h,c),children:[...new Set([i(a),v])].filter(Boolean).join(` · `)}),r&&`: `,e(n,{text:_,name:c,...h})]})}
function x({kind:m,findings:o,entries:d}){return o.length===0?null:e(`div`,{class:`admin-notice ${m}`,children:e(v,{items:o,children:m=>e(b,{finding:m,entries:d})})})}
export{x as n,_ as t};