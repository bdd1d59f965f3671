import{$r as e,C as u,En as l,Er as r,Gr as i,_t as a,gt as o,si as s}from"./shared.js";import{ut as c}from"./words.js";import{n}from"./Prose.js";import{t}from"./Notice.js";import{t as d}from"./Sheet.js";function f(u,a){let o=e(null)
,n=async()=>{let e=await u()
;await i(navigator.languages,r),o.value=e
}
;return function(e){let{value:u}=o
,r=u!==null&&u!==`failed`
;if(s(()=>{r||n().catch(()=>o.value=`failed`)
},[]),r)return l(u.default,{...e});let i=u?l(t,{kind:`error`,children:c(`page.failed`)}):l(`p`,{class:`soft`,children:c(`loading`)})
;return a?l(d,{title:c(a),children:i}):i}}
function p({text:e,section:r=`channel`}){return l(n,{section:r,name:u.value.name,lang:o(e),text:a(e).replace(/(run) `holdfast channel try NAME --register`/gi,(e,u)=>`${u===`Run`?`Choose`:`choose`} “Register at the provider” under Connect`)})}
export{f as n,p as t};