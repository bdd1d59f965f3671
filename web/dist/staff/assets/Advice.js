import{C as e,En as t,Or as n,_t as r,gt as i,li as a,qr as o,ti as s}from"./shared.js";import{lt as c}from"./words.js";import{r as l}from"./Fold.js";import{t as u}from"./Notice.js";import{t as d}from"./Sheet.js";function f(e,r){let i=s(null)
,l=async()=>{let t=await e()
;await o(navigator.languages,n),i.value=t
}
;return function(e){let{value:n}=i
,o=n!==null&&n!==`failed`
;if(a(()=>{o||l().catch(()=>i.value=`failed`)
},[]),o)return t(n.default,{...e});let s=n?t(u,{kind:`error`,children:c(`page.failed`)}):t(`p`,{class:`soft`,children:c(`loading`)})
;return r?t(d,{title:c(r),children:s}):s}}
function p({text:n,section:a=`channel`}){return t(l,{section:a,name:e.value.name,lang:i(n),text:r(n).replace(/(run) `holdfast channel try NAME --register`/gi,(e,t)=>`${t===`Run`?`Choose`:`choose`} “Register at the provider” under Connect`)})}
export{f as n,p as t};