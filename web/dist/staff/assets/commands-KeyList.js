import{Br as e,Cn as t,En as n,On as r,jn as i,mt as a,vt as o,yn as s}from"./shared.js";import{G as c,J as l,K as u,X as d,Y as f,q as p}from"./work.js";var m={commands:`commands.title`,keys:`keys.title`,accept:`keys.accept`,decline:`keys.decline`,ready:`own.toggle`,next:`keys.next`,previous:`keys.previous`,nth:`keys.nth`,whisper:`write.toColleagues`,transfer:`transfer.long`,person:`person.long`,finish:`finish.long`,part:`keys.part`,write:`keys.write`,invite:`invite.long`,tag:`tags.add`,park:`park.long`,sendAndPark:`park.send`,sendAndComplete:`finish.send`}
;function h(e){return e===`park`||e===`sendAndPark`?r()||!!n.value?.services.some(i):e===`sendAndComplete`?r():e!==`tag`||t().length>0}
function g({onClose:t}){let n=e(null)
,r=e(``)
,i=(e,t)=>{if(n.value!==t||[`Control`,`Alt`,`Shift`,`Meta`,`Tab`].includes(e.key))return;e.preventDefault(),e.stopPropagation();
let i=e.key===`Escape`?null:f(e)
,a=i===null||/^(Ctrl|Alt) |^F\d+$/.test(i)
;r.value=a&&p(t,i)?``:d(a?`keys.taken`:`keys.bare`,{key:i??``}),n.value=null
}
;return s(a,{label:d(`keys.title`),class:`key-list`,onClose:t,children:[s(`h2`,{children:d(`keys.title`)}),s(`dl`,{children:Object.keys(u).filter(h).map(e=>s(`div`,{children:[s(`dt`,{children:d(m[e])}),s(`dd`,{children:c.includes(e)?s(`kbd`,{children:l(e)}):s(`button`,{type:`button`,"aria-label":d(`keys.change`,{command:d(m[e]),key:l(e)}),onClick:()=>n.value=e,onKeyDown:t=>i(t,e),onBlur:()=>n.value=null,children:s(`kbd`,{children:n.value===e?d(`keys.press`):l(e)})})})]},e))}),s(`p`,{class:`trouble`,role:`alert`,children:r.value}),s(`div`,{class:`row`,children:[s(`span`,{class:`grow small-text soft`,children:d(`keys.how`)}),s(o,{onClick:t,children:d(`keys.close`)})]})]})}
export{g as KeyList};