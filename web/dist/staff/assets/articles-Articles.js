import{A as e,C as t,Dr as n,En as r,Et as i,Fr as a,Ir as o,Jn as s,Jr as c,Mn as l,Or as u,Tn as d,Tt as f,Vr as p,Zr as m,_t as h,dr as g,dt as _,er as v,ft as y,l as b,mt as x,ni as S,pt as C,sn as w,ti as T,vr as E,w as D,yr as O,zt as k}from"./shared.js";import{D as A,T as j}from"./talk.js";var M=o({title:`Articles`,intro:`Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.`,choose:`Select an article, or write a new one.`,find:`Find by title`,new:`New article`,back:`Back to the list`,count:{one:`{count} article`,other:`{count} articles`},narrow:`Search to see the other articles.`,more:`and {count} more`,"search.keywords":`Search by keywords`,"search.hybrid":`Search by keywords and meaning`,"search.indexing":`New text is found by keywords until its embeddings are ready`,"search.failing":`The embedding model fails, so search falls back to keywords: {error}`,"search.rejected":`The embedding model rejected a passage of this article.`,id:`ID: {id}`,"field.title":`Title`,"field.text":`Text`,"field.language":`Language`,"field.url":`Public link`,"field.units":`Units`,"field.questions":`Example questions`,"field.internal":`Internal`,optional:`optional`,preview:`Preview`,"questions.hint":`one per line, as customers would ask`,"language.hint":`such as en; empty for all customers`,"units.hint":`none means all`,"internal.long":`Internal: only staff see it, and the bot never uses it`,personal:`Leave out personal data: earlier versions are kept, and erasure does not cover them.`,foreign:`This article is shared with other units. Only an admin can change it.`,conflict:`Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.`,save:`Save`,saved:`Saved. It can be found now.`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,import:`Import`,"import.title":`Import articles`,"import.formats":`Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.`,"import.files":`Choose files`,"import.folder":`Choose a folder`,"import.chosen":{one:`{count} file`,other:`{count} files`},"import.base":`Address of your help pages`,"import.base.hint":`optional; completes relative links`,"import.overwrite":`Overwrite Internal, units and example questions, even if the files do not set them`,"import.kept":`These stay internal, although their files do not say so`,public:`Public`,masked:`Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.`,"import.prune":`Remove all articles that are not in these files`,"import.pruneUnits":`Remove all articles of the chosen units that are not in these files`,"import.check":`Show changes`,"import.tooLarge":`The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.`,"import.unreadable":`{name} cannot be read. Nothing was changed.`,working:`Working…`,apply:{one:`Apply {count} change`,other:`Apply {count} changes`},applied:{one:`{count} change is active as version {version}.`,other:`{count} changes are active as version {version}.`},added:`{count} to add`,changed:`{count} to change`,removed:`{count} to remove`,skipped:`{count} skipped`,warning:`Warning: {message}.`,warnings:{one:`{count} warning`,other:`{count} warnings`},same:`There is nothing to change.`,version:`Version {version}`,versions:`Versions`,"versions.none":`There are no versions yet.`,"versions.active":`Active`,"versions.compare":`Compare`,"versions.restore":`Restore version {version}`,"versions.older":`Older`,"versions.newest":`Newest`},{de:()=>a(()=>import(`./articles-de.js`),[],import.meta.url)})
,N=3e5
,P=e=>e.field&&e.detail?O(h(e.detail)):x(e)
,F=e=>t({article:``,view:``,...e},{step:!0})
,I=e=>({"If-Match":String(e)})
,L=()=>s(`GET /v1/knowledge/articles`,{timeoutMs:N})
,R=(e,t)=>s(`GET /v1/knowledge/articles/{article}`,{path:{article:e},query:t?{version:t}:{}})
;function z(e,t){let n=[...e.toLowerCase()].slice(0,30).join(``).match(/[\p{L}\p{N}]+/gu)?.join(`-`)??`article`
,r=n
;for(let e=2
;t.includes(r);e+=1)r=`${n}-${e}`;
return r}
var B=500
,V=[`title`,`text`,`language`,`url`,`units`,`questions`,`internal`]
,H=[`removed`,`changed`,`added`]
;function U({title:e,children:t}){return d(`div`,{class:`row`,children:[d(`h2`,{class:`grow cut`,dir:`auto`,children:e}),t,d(f,{bare:!0,icon:k,iconLabel:M(`back`),onClick:()=>F({})})]})}
var W=({text:e})=>e?d(`p`,{class:`refusal`,role:`alert`,children:e}):null
;function G({label:e,checked:t,onChange:n}){return d(`label`,{class:`row`,children:[d(`input`,{type:`checkbox`,checked:t,onChange:({currentTarget:e})=>n(e.checked)}),e]})}
var K=({units:e,may_share:t})=>t&&e.length>1?[]:e
;function q({list:e,units:t,onChange:n}){let r=[...new Set([...e.units,...t])]
;return r.length<2?null:d(`fieldset`,{children:[d(`legend`,{children:[d(`b`,{children:M(`field.units`)}),` `,e.may_share&&d(`span`,{class:`soft`,children:M(`units.hint`)})]}),d(`div`,{class:`row wraps`,children:r.map(e=>d(G,{label:E(e,l.value?.units.find(t=>t.unit===e)?.title),checked:t.includes(e),onChange:r=>n(r?[...t,e]:t.filter(t=>t!==e))},e))})]})}
function J({title:e,rows:t,open:n}){return t.length===0?null:d(`details`,{class:`article-changes`,open:n,children:[d(`summary`,{children:e}),d(`ul`,{children:[t.slice(0,B).map(([e,t],n)=>d(`li`,{children:[d(`bdi`,{children:e}),` `,d(`span`,{class:`soft`,children:t})]},n)),t.length>B&&d(`li`,{class:`soft`,children:M(`more`,{count:t.length-B})})]})]})}
function Y({result:{changes:e,skipped:t,kept_internal:n,warnings:r=[]}}){let i=e=>V.filter(t=>e.includes(t)).map(e=>M(`field.${e}`))
;return d(S,{children:[d(J,{title:M(`skipped`,{count:t.length}),rows:t.map(({source:e,cause:t})=>[e,O(h(t))]),open:t.some(({error:e})=>e)}),d(J,{title:M(`warnings`,{count:r.length}),rows:r.map(({source:e,message:t})=>[e,O(h(t))]),open:!0}),d(J,{title:M(`import.kept`),rows:n.map(e=>[e,``]),open:!0}),d(J,{title:M(`masked`),rows:e.filter(({masked:e})=>e).map(({title:e})=>[e,``]),open:!0}),H.map(t=>{let n=e.filter(({change:e})=>e===t)
,r=n.map(({title:e,fields:t,internal:n})=>[e,[M(n?`field.internal`:`public`),i(t).join(`, `)].filter(Boolean).join(` · `)])
;return d(J,{title:M(t,{count:n.length}),rows:r,open:n.length<=20},t)}),e.length===0&&d(`p`,{children:M(`same`)})]})}
function ee(e){let{id:t,list:n,reload:r}=e
,i=C(async()=>t?R(t):null,t,n.version)
,[a,o]=[i.data.value,i.problem.value]
;return t&&!a?d(W,{text:o?_(o,P):``}):d(te,{...e,stored:a,reload:()=>r().then(()=>i.load())})}
function te({id:e,list:t,reload:n,saved:r,stored:i}){let a=c(()=>new g(`sessionStorage`,`holdfast.articles.${v.peek()?.agent}.`),[])
,o=p(a.get(e)??null)
,{content:l,from:u}=o.value??{content:i??{title:``,text:``,units:K(t)},from:i}
,{busy:m,error:_,run:x}=y(P)
,S=p(!1)
,C=t.articles.find(t=>t.id===e)?.editable===!1
,w=t=>{[o.value,r.value]=[t,null],a.set(e,t)
}
,E=e=>w({from:u,content:{...l,...e}})
;T(()=>{let e=b()
;e&&!C&&E({questions:[...new Set([...l.questions??[],e])]})
},[]);
let D=async t=>{let{version:i,articles:a}=await L()
,o=a.map(e=>e.id)
,c=o.includes(e)?await R(e,i):null
;if(JSON.stringify(c)!==JSON.stringify(u))return w({content:l,from:c}),_.value=M(`conflict`),n();let d=e||z(l.title,o)
,f={path:{article:d},header:I(i),timeoutMs:N}
,{changes:p,warnings:m=[]}=t?await s(`PUT /v1/knowledge/articles/{article}`,{...f,body:t}):await s(`DELETE /v1/knowledge/articles/{article}`,f)
;await n(),w(null);
let g=m.map(({message:e})=>M(`warning`,{message:O(h(e))}))
;p.some(({masked:e})=>e)&&g.push(M(`masked`)),r.value={id:d,notes:g},t&&e||F(t?{article:d}:{})
}
,k=()=>{S.value&&x(()=>D(null)),S.value=!S.value
}
;return d(`form`,{class:`article-form`,"aria-busy":m.value,onSubmit:e=>{e.preventDefault(),x(()=>D(l))
},children:[d(U,{title:i?.title??M(`new`),children:e&&d(`span`,{class:`soft small-text cut`,children:M(`id`,{id:e})})}),d(`fieldset`,{disabled:C||m.value,children:d(ne,{list:t,content:l,onChange:E})}),d(`p`,{class:`soft`,children:M(C?`foreign`:`personal`)}),d(W,{text:_.value}),d(`div`,{class:`row wraps`,hidden:C,children:[d(f,{primary:!0,type:`submit`,children:M(`save`)}),o.value&&d(f,{bare:!0,onClick:()=>w(null),children:M(`discard`)}),d(`span`,{class:`grow soft`,role:`status`,children:r.value?.id===e&&[M(`saved`),...r.value.notes].join(` `)}),e&&d(f,{bare:!S.value,onClick:k,children:M(S.value?`delete.sure`:`delete`)})]})]})}
function ne({list:e,content:t,onChange:n}){let r=e=>({label:M(`field.${e}`),value:t[e]??``,onInput:({currentTarget:t})=>n({[e]:t.value})})
;return d(S,{children:[d(i,{...r(`title`),required:!0,maxLength:300}),d(`div`,{class:`pair`,children:[d(i,{...r(`text`),hint:`Markdown`,required:!0,lines:10}),d(`section`,{class:`labelled article-preview`,"aria-label":M(`preview`),children:[d(`span`,{class:`label`,children:M(`preview`)}),d(j,{text:t.text,markdown:!0})]})]}),d(i,{label:M(`field.questions`),hint:M(`questions.hint`),lines:3,value:t.questions?.join(`
`)??``,onInput:({currentTarget:e})=>n({questions:e.value.split(`
`)})}),d(`div`,{class:`pair`,children:[d(i,{...r(`url`),hint:M(`optional`),type:`url`}),d(i,{...r(`language`),hint:M(`language.hint`)})]}),d(q,{list:e,units:t.units??[],onChange:e=>n({units:e})}),d(G,{label:M(`internal.long`),checked:t.internal===!0,onChange:e=>n({internal:e})})]})}
var re=24<<20
,X=/\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i
,Z=e=>e.webkitRelativePath.replace(/^[^/]*\//,``)||e.name
;function ie(e){return new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t({name:Z(e),content:String(r.result).split(`base64,`)[1]??``}),r.onerror=()=>n(M(`import.unreadable`,{name:Z(e)})),r.readAsDataURL(X.test(e.name)?e:new Blob)
})}
function ae({list:e,reload:t}){let n=p({files:[],units:K(e)})
,r=p(null)
,a=p(``)
,{busy:o,error:c,run:l}=y(P)
,{files:u,prune:m,overwrite:h,units:g=[],base_url:_}=n.value
,v=e=>{[n.value,r.value,a.value]=[{...n.value,...e},null,``]
}
,b=async()=>{r.value=await s(`POST /v1/knowledge/import`,{query:{dry_run:!0},body:n.value,timeoutMs:N})
}
,x=async e=>{let t=e.filter(e=>!/(^|\/)\./.test(Z(e)))
;v({files:[]}),t.reduce((e,t)=>e+(X.test(t.name)?t.size:0),0)>re?c.value=M(`import.tooLarge`):(v({files:await Promise.all(t.map(ie)),folder:e[0]?.webkitRelativePath.split(`/`)[0]??``}),await b())
}
,S=async({version:e})=>{r.value=null;
let i=await s(`POST /v1/knowledge/import`,{header:I(e),body:n.value,timeoutMs:N})
;v({files:[]}),await t(),a.value=M(`applied`,{count:i.changes.length,version:i.version})
}
,C=r.value
;return d(`form`,{"aria-busy":o.value,onSubmit:e=>{e.preventDefault(),l(()=>C?S(C):b())
},children:[d(U,{title:M(`import.title`)}),d(`p`,{class:`soft`,children:[M(`import.formats`),` `,M(`personal`)]}),d(`fieldset`,{disabled:o.value,children:[d(`div`,{class:`row wraps`,children:[d(Q,{label:M(`import.files`),onChoose:e=>void l(()=>x(e))}),d(Q,{label:M(`import.folder`),onChoose:e=>void l(()=>x(e)),isFolder:!0}),u.length>0&&d(`span`,{class:`soft`,children:M(`import.chosen`,{count:u.length})})]}),d(i,{label:M(`import.base`),hint:M(`import.base.hint`),type:`url`,value:_??``,onInput:({currentTarget:e})=>v({base_url:e.value})}),d(q,{list:e,units:g,onChange:e=>v({units:e})}),d(G,{label:M(`import.overwrite`),checked:h===!0,onChange:e=>v({overwrite:e})}),d(G,{label:M(g.length>0&&g.length<e.units.length?`import.pruneUnits`:`import.prune`),checked:m===!0,onChange:e=>v({prune:e})})]}),d(W,{text:c.value}),C&&d(Y,{result:C}),d(`div`,{class:`row`,children:[u.length>0&&C?.changes.length!==0&&d(f,{primary:!0,type:`submit`,children:C?M(`apply`,{count:C.changes.length}):M(`import.check`)}),d(`span`,{role:`status`,children:o.value?M(`working`):a.value})]})]})}
function Q({label:e,isFolder:t,onChoose:n}){let r=m(null)
;return d(S,{children:[d(f,{onClick:()=>r.current?.click(),children:e}),d(`input`,{ref:r,type:`file`,hidden:!0,multiple:!0,...t&&{webkitdirectory:!0},onChange:({currentTarget:e})=>{n([...e.files??[]]),e.value=``
}})]})}
function oe({list:e,reload:t}){let i=p(0)
,a={before:i.value||e.version+1}
,{data:o}=C(()=>s(`GET /v1/knowledge/versions`,{query:a}),String(a.before))
,c=p(null)
,{busy:l,error:u,run:m}=y(P)
,h=async e=>{let t=await s(`POST /v1/knowledge/restore`,{query:{dry_run:!0},body:{version:e},timeoutMs:N})
;c.value={version:e,result:t}
}
,g=async(e,n)=>{await s(`POST /v1/knowledge/restore`,{header:I(n),body:{version:e},timeoutMs:N}),[c.value,i.value]=[null,0],await t()
}
,[_,v]=[c.value,o.value?.versions.at(-1)?.version??0]
;return d(`form`,{"aria-busy":l.value,children:[d(U,{title:M(`versions`)}),d(W,{text:u.value}),e.version===0&&d(`p`,{class:`soft`,children:M(`versions.none`)}),d(`ul`,{class:`article-versions`,children:o.value?.versions.map(({version:t,at:i,author:a})=>d(`li`,{children:[d(`div`,{class:`row`,children:[d(`b`,{children:M(`version`,{version:t})}),d(`span`,{class:`grow soft`,children:[n(i),` · `,r(a.replace(/^\w+:/,``))]}),t===e.version?d(`span`,{class:`chip`,children:M(`versions.active`)}):d(f,{small:!0,onClick:()=>void m(()=>h(t)),children:M(`versions.compare`)})]}),_?.version===t&&d(Y,{result:_.result}),_?.version===t&&_.result.changes.length>0&&d(`div`,{children:d(f,{primary:!0,onClick:()=>void m(()=>g(t,_.result.version)),children:M(`versions.restore`,{version:t})})})]},t))}),d(`div`,{class:`row`,children:[i.value>0&&d(f,{onClick:()=>i.value=0,children:M(`versions.newest`)}),v>1&&d(f,{onClick:()=>i.value=v,children:M(`versions.older`)})]})]})}
var $=200
,se=5e3
;function ce({tabs:e}){let t=C(L,``)
,{article:n=``,view:r}=D.value
,[i,a]=[t.data.value,t.problem.value]
,o=p(null)
,s=()=>t.load()
;return T(()=>void A(),[]),T(()=>{let e=i?.search===`indexing`||i?.search===`failing`?setTimeout(s,se):void 0
;return()=>clearTimeout(e)},[i]),d(`main`,{class:`library articles ${n||r?`edits`:``}`,children:[d(`h1`,{class:`unseen`,children:M(`title`)}),d(`div`,{class:`entries`,children:[e,i&&d(le,{list:i,open:n}),a&&d(`p`,{class:`empty`,role:`alert`,children:_(a)})]}),d(`div`,{class:`leaf`,children:[i&&r===`import`&&d(ae,{list:i,reload:s}),i&&r===`versions`&&d(oe,{list:i,reload:s}),i&&(n||r===`new`)&&d(ee,{id:n,list:i,reload:s,saved:o},n),i&&!n&&!r&&d(`p`,{class:`empty`,children:M(i.articles.length?`choose`:`intro`)})]})]})}
function le({list:t,open:n}){let r=p(``)
,i=e(r.value)
,a=t.articles.filter(({id:t,title:n})=>e(`${n} ${t}`).includes(i)).sort((e,t)=>Number(t.embedding_failed)-Number(e.embedding_failed)||e.title.localeCompare(t.title))
;return d(S,{children:[d(`div`,{class:`row`,children:[d(`input`,{type:`search`,class:`field`,"aria-label":M(`find`),placeholder:M(`find`),onInput:({currentTarget:e})=>r.value=e.value}),d(f,{icon:w,onClick:()=>F({view:`new`}),children:M(`new`)})]}),d(`div`,{class:`row article-tools`,children:[d(`span`,{class:`grow soft small-text`,role:`status`,children:[M(`count`,{count:a.length}),` · `,M(`search.${t.search}`,{error:t.search_error??``})]}),d(f,{small:!0,onClick:()=>F({view:`import`}),children:M(`import`)}),d(f,{small:!0,onClick:()=>F({view:`versions`}),children:M(`versions`)})]}),d(`ul`,{children:[a.slice(0,$).map(({id:e,title:t,language:r,internal:i,embedding_failed:a})=>d(`li`,{children:d(`button`,{type:`button`,"aria-current":n===e||void 0,onClick:()=>F({article:e}),children:[d(`span`,{class:`row`,children:[d(`span`,{class:`cut grow`,dir:`auto`,children:t}),r&&d(`span`,{class:`soft small-text`,children:u(r)}),i&&d(`span`,{class:`small-text article-internal`,children:M(`field.internal`)})]}),a&&d(`span`,{class:`soft small-text`,children:M(`search.rejected`)})]})},e)),a.length>$&&d(`li`,{class:`empty`,children:M(`narrow`)})]})]})}
export{ce as Articles};