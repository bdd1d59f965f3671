import{Ct as e,Fr as t,Gr as n,Ir as r,Jn as i,Kr as a,Lr as o,Vr as s,Vt as c,Zr as l,a as u,er as d,fr as f,gr as p,ht as m,lr as h,lt as g,ni as _,o as v,pr as y,qr as b,ti as x,wn as S,wt as C,yr as w}from"./shared.js";import{k as T,lt as E,w as D}from"./words.js";import{t as O}from"./Notice.js";import{t as k}from"./Sheet.js";import"./NewEntry.js";var A={kind:`What to import`,"kind.agents":`Agents`,"kind.contacts":`Contacts`,"kind.responses":`Standard responses`,intro:`An import adds and updates entries. It deletes none, and an empty cell changes nothing. You see a preview first.`,file:`CSV or Excel file`,sheet:`Sheet`,"file.hint":`up to 10 MB and 50,000 rows`,"file.tooLarge":`The file is larger than 10 MB. Split it into several files.`,"file.unreadable":`The file cannot be read. Choose it again.`,template:`Download a template`,reading:`Reading the file…`,format:`Format`,"format.found":`The header is in row {row}. Separator: {separator}`,"format.header":`The header is in row {row}.`,"format.tab":`tab`,encoding:`Encoding`,"encoding.guessed":`This file does not say how it is encoded. If these values look wrong, select another encoding.`,"encoding.samples":`Sample values:`,unit:`Unit of new entries without one`,passwords:`Passwords`,"passwords.temporary":`Temporary passwords for new agents`,"passwords.single_sign_on":`None; new agents use single sign-on`,"passwords.reset":`Also replace unused temporary passwords`,columns:`Columns`,"columns.ignored":{one:`{count} column is ignored.`,other:`{count} columns are ignored.`},column:`Column`,"column.header":`Header`,"column.sample":`First value`,"column.field":`Import as`,"column.fieldOf":`Import column {letter} as`,"column.ignore":`Ignore`,preview:`Preview`,"preview.empty":`No rows to show.`,show:`Show`,"show.all":`All rows`,row:`Row`,status:`Status`,"status.new":`New`,"status.changed":`Changed`,"status.unchanged":`Unchanged`,"status.invalid":`Invalid`,counts:`{new} new, {changed} changed, {unchanged} unchanged, {invalid} invalid`,changes:`Changes: {fields}`,"problem.column":`Column {letter} ({field}):`,"problem.letter":`Column {letter}:`,"pages.position":`{from}–{to} of {count}`,"pages.previous":`Previous`,"pages.next":`Next`,skip:{one:`Skip the invalid row`,other:`Skip the {count} invalid rows`},"skip.needed":`Correct the invalid rows and choose the file again, or skip them.`,apply:{one:`Import {count} row`,other:`Import {count} rows`},progress:`Importing… {done} of {count} rows`,"progress.retrying":`The server is not responding. Retrying; keep this page open.`,outdated:`Somebody has made a change since the preview. Check the new preview, and import again.`,done:{one:`{count} row was imported.`,other:`{count} rows were imported.`},"done.version":`They are in version {version}.`,"done.rejected":`Rows that were not imported`,"done.passwords":{one:`{count} agent has a temporary password. Download it now; it is not shown again.`,other:`{count} agents have temporary passwords. Download them now; they are not shown again.`},"done.download":`Download the passwords`,again:`Import another file`,"field.name":`Name`,"field.nick":`Display name`,"field.units":`Units`,"field.unit":`Unit`,"field.roles":`Roles`,"field.queues":`Queues`,"field.capacity":`Capacity`,"field.skills":`Skills`,"field.resume_allowance":`Resume allowance`,"field.password":`Password`,"field.role.":`Role: {name}`,"field.queue.":`Queue: {name}`,"field.skill.":`Skill: {name}`,"field.customer":`Customer number`,"field.email":`Email`,"field.phone":`Phone`,"field.mobile":`Mobile`,"field.first_name":`First name`,"field.last_name":`Last name`,"field.middle_name":`Middle name`,"field.display_name":`Display name`,"field.company":`Company`,"field.status":`Status`,"field.suspended":`Suspended`,"field.teams":`Teams`,"field.email.":`Email {name}`,"field.phone.":`Phone {name}`,"field.attribute.":`Attribute: {name}`,"field.shortcut":`Shortcut`,"field.category":`Category`,"field.text":`Text`,"field.text.":`Text ({name})`,"cause.required":`{message}`,"cause.scientific_notation":`{message}`,"cause.decimal_number":`{message}`,"cause.formula_error":`{message}`,"cause.wrong_encoding":`{message}`,"cause.lost_characters":`{message}`,"cause.not_a_number":`{message}`,"cause.not_a_boolean":`{message}`,"cause.not_a_skill":`{message}`,"cause.line_break":`{message}`,"cause.extra_cells":`{message}`,"cause.stray_quote":`{message}`,"cause.not_data":`{message}`,"cause.duplicate":`{message}`,"cause.several_contacts":`{message}`,"cause.unknown_name":`{message}`,"cause.invalid":`{message}`}
,j=r(A,{de:()=>t(()=>import(`./import-de.js`),[],import.meta.url)})
,M=e=>e in A
;function N(e){let t=e.indexOf(`.`)+1
,n=`field.${t?e.slice(0,t):e}`
;return M(n)?j(n,{name:e.slice(t)}):e}
var P={agents:{name:`ann.lee`,nick:`Ann`,units:``,roles:`agent`,queues:``,capacity:`3`,skills:``},contacts:{customer:`C-1001`,email:`ann.lee@example.com`,phone:`+44 20 7946 0018`,first_name:`Ann`,last_name:`Lee`},responses:{name:`greeting`,shortcut:`hi`,category:`general`,"text.en":`Hello!`,"text.de":`Guten Tag!`}}
,F=e=>!(D.value&&/^units?$/.test(e))
,I=[[`utf-8`,`UTF-8`],[`windows-1252`,`Windows-1252 (ä, é, ñ)`],[`macintosh`,`Macintosh (ä, é, ñ)`],[`ibm850`,`MS-DOS 850 (ä, é, ñ)`],[`windows-1250`,`Windows-1250 (č, ł, ő)`],[`windows-1257`,`Windows-1257 (ā, ė, ų)`],[`windows-1254`,`Windows-1254 (ğ, ı, ş)`],[`windows-1251`,`Windows-1251 (Кириллица)`],[`windows-1253`,`Windows-1253 (Ελληνικά)`],[`windows-1255`,`Windows-1255 (עברית)`],[`windows-1256`,`Windows-1256 (العربية)`],[`windows-1258`,`Windows-1258 (Tiếng Việt)`],[`windows-874`,`Windows-874 (ไทย)`],[`shift_jis`,`Shift JIS (日本語)`],[`gbk`,`GBK (简体中文)`],[`big5`,`Big5 (繁體中文)`],[`euc-kr`,`EUC-KR (한국어)`],[`utf-16le`,`UTF-16 LE`],[`utf-16be`,`UTF-16 BE`]]
,L=[`temporary`,`single_sign_on`,`reset`]
;function R({job:e,preview:t}){let n=e.choices.value
,r=L.filter(e=>e!==`single_sign_on`||t.single_sign_on)
,i=t.sheet===void 0
,a=t.separator===`	`?j(`format.tab`):`"${t.separator}"`
;return S(`section`,{"aria-labelledby":`import-format`,children:[S(`h2`,{id:`import-format`,children:j(`format`)}),S(`p`,{class:`soft`,children:j(i?`format.found`:`format.header`,{row:t.header_row,separator:a})}),S(`div`,{class:`admin-toolbar`,children:[i&&S(C,{label:j(`encoding`),choices:I.map(([e,t])=>({value:e,label:t})),value:e.isReading.value?n.encoding??t.encoding:t.encoding,onChange:t=>e.choose({encoding:t.currentTarget.value})}),e.kind!==`responses`&&t.units.length>1&&S(C,{label:j(`unit`),choices:t.units.map(e=>({value:e,label:e})),value:n.unit??t.unit,onChange:t=>e.choose({unit:t.currentTarget.value})}),e.kind===`agents`&&S(C,{label:j(`passwords`),choices:r.map(e=>({value:e,label:j(`passwords.${e}`)})),value:n.passwords,onChange:t=>e.choose({passwords:t.currentTarget.value})})]}),i&&t.samples.length>0&&S(O,{kind:t.encoding_guessed?`warning`:`info`,children:[t.encoding_guessed&&S(`p`,{children:j(`encoding.guessed`)}),S(`p`,{children:[j(`encoding.samples`),` `,S(`b`,{children:t.samples.map(o).join(` · `)})]})]})]})}
function z({header:e,field:t},{fields:n,columns:r}){let i=[...e.replace(/^attribute?[.:]/i,``)].slice(0,64).join(``).trim()
,a=e=>{if(e===`attribute.`)return i;if(e===`email.`||e===`phone.`){let n=r.map(t=>t.field?.startsWith(e)?Number(t.field.slice(e.length)):1)
;return t?.startsWith(e)?``:String(Math.max(...n)+1)}let n=i.toLowerCase()
;return(e===`text.`?/^[a-z]{2,3}(-[a-z0-9]+)*$/:/^[a-z0-9-]+$/).test(n)?n:``}
,o=n.filter(F).map(e=>e.endsWith(`.`)?a(e)&&e+a(e):e)
;return[...new Set([...o,t??``])].filter(Boolean)}
function B({job:e,preview:t}){let{columns:n}=e.choices.value
,r=t.columns.some(({sample:e})=>e)
,i=t.columns.filter(({sample:e})=>e||!r||t.errors.length>0)
,a=i.filter(({field:e})=>!e).length
;return S(`section`,{"aria-labelledby":`import-columns`,children:[S(`h2`,{id:`import-columns`,children:j(`columns`)}),a>0&&S(O,{kind:`warning`,children:j(`columns.ignored`,{count:a})}),S(`table`,{class:`admin-table import-columns`,children:[S(`thead`,{children:S(`tr`,{children:[S(`th`,{scope:`col`,children:j(`column`)}),S(`th`,{scope:`col`,children:j(`column.header`)}),S(`th`,{scope:`col`,children:j(`column.sample`)}),S(`th`,{scope:`col`,children:j(`column.field`)})]})}),S(`tbody`,{children:i.map(r=>S(`tr`,{children:[S(`th`,{scope:`row`,children:r.letter}),S(`td`,{children:o(r.header)}),S(`td`,{class:`soft`,children:o(r.sample)}),S(`td`,{children:S(`select`,{class:`field`,"aria-label":j(`column.fieldOf`,{letter:r.letter}),value:n[r.letter]??r.field??``,onChange:t=>e.choose({columns:{...n,[r.letter]:t.currentTarget.value}}),children:[S(`option`,{value:``,children:j(`column.ignore`)}),z(r,t).map(e=>S(`option`,{value:e,children:N(e)},e))]})})]},r.letter))})]})]})}
var V=[`agents`,`contacts`,`responses`]
,H=10<<20
,U=500
,W=3e5
,G=class{constructor(e){this.choices=b({passwords:`temporary`,columns:{}}),this.preview=b(null),this.sheets=b([]),this.isReading=b(!1),this.skipsInvalid=b(!1),this.error=b(``),this.progress=b(null),this.isRetrying=b(!1),this.result=b(null),this.hasSavedPasswords=b(!1),this.rows=n(()=>this.preview.value?.rows.filter(({status:e})=>e===`new`||e===`changed`)??[]),this.isBlocked=n(()=>(this.preview.value?.counts.invalid??0)>0&&!this.skipsInvalid.value),this.isUnfinished=n(()=>this.progress.value!==null||!!this.result.value?.passwords.length&&!this.hasSavedPasswords.value),this.file=null,this.generation=0,this.key=p(),this.kind=e
}
async open(e){this.generation+=1,this.preview.value=null,this.sheets.value=[],this.isReading.value=!1,this.choices.value={passwords:this.choices.peek().passwords,columns:{}};
let t=e.size>H
,n=t?null:await e.arrayBuffer().catch(()=>null)
;if(this.file=n&&new Blob([n],{type:`application/octet-stream`}),this.file)return this.read();this.error.value=j(t?`file.tooLarge`:`file.unreadable`)
}
choose(e){return this.choices.value={...this.choices.peek(),...e},this.read()}
async read(){this.generation+=1;
let{generation:e,kind:t,file:n}=this
;if(!n)return;let{columns:r,...i}=this.choices.peek()
,a=Object.entries(r).map(([e,t])=>[`column.${e}`,t||` `])
,o={...i,...Object.fromEntries(a)}
;this.isReading.value=!0,this.error.value=``;
let s={token:d.peek()?.token??``,path:{kind:t},query:o,file:n,timeoutMs:W}
,c=await h(`POST /v1/admin/import/{kind}/preview`,s).catch(t=>(e===this.generation&&(this.error.value=q(t)),null))
;e===this.generation&&(this.preview.value=c?K(t,c):null,c&&(this.sheets.value=this.preview.value?.sheets??[]),this.isReading.value=!1,this.skipsInvalid.value=!1,this.key=p())
}
async apply(){let e=this.preview.peek()
;if(e&&this.progress.peek()===null){this.error.value=``;
try{let t=await this.send(e.version)
;this.result.value=t,this.kind===`agents`&&t.version&&T(t.version)
}catch(e){let t=e instanceof f&&e.code===`version_conflict`
;t&&await this.read(),this.error.value=t?j(`outdated`):q(e)
}finally{this.progress.value=null,this.isRetrying.value=!1
}}}
async send(e){let t=this.rows.peek().map(({row:e,values:t})=>({row:e,values:t}))
,n=this.kind===`contacts`?U:t.length
,r={imported:0,rejected:[],passwords:[]}
;for(let a=0
;a<t.length;a+=n){this.progress.value=a;
let o={path:{kind:this.kind},header:{"If-Match":String(e),"Idempotency-Key":`${this.key}-${a}`},body:{rows:t.slice(a,a+n),passwords:this.choices.peek().passwords},timeoutMs:W}
,s=await y(()=>i(`POST /v1/admin/import/{kind}/apply`,o),()=>this.isRetrying.value=!0)
;this.isRetrying.value=!1,r={...s,imported:r.imported+s.imported,rejected:[...r.rejected,...s.rejected]}
}return r}
}
;function K(e,t){if(e!==`agents`)return t;let n=t.rows.map(e=>e.status===`new`?{...e,values:{capacity:`3`,...e.values}}:e)
;return{...t,rows:n}}
var q=e=>e instanceof f&&!e.retryable&&e.status!==401?m(e.message):g(e)
,J=50
;function Y({column:e,field:t,cause:n,value:r,message:i}){let a=t?N(t):``
;return`${e?j(a?`problem.column`:`problem.letter`,{letter:e,field:a}):a&&`${a}:`} ${j(`cause.${n}`,{value:r,message:w(m(i))})}`.trim()}
function X({rows:t,order:n,label:r}){let i=s(0)
,a=Math.min(i.value,Math.max(0,Math.ceil(t.length/J)-1))*J
,o=t.slice(a,a+J)
,c=[...new Set([...n,...o.flatMap(({values:e})=>Object.keys(e)).filter(F)])]
,l=e=>i.value=Math.max(0,a/J+e)
;return t.length===0?S(`p`,{class:`soft`,children:j(`preview.empty`)}):S(_,{children:[S(`section`,{class:`import-rows`,tabIndex:0,"aria-label":r,children:S(`table`,{class:`admin-table`,children:[S(`thead`,{children:S(`tr`,{children:[S(`th`,{scope:`col`,children:j(`row`)}),S(`th`,{scope:`col`,children:j(`status`)}),c.map(e=>S(`th`,{scope:`col`,children:N(e)},e))]})}),S(`tbody`,{children:o.map(({row:e,status:t,values:n,changed:r,problems:i})=>S(`tr`,{class:t,children:[S(`th`,{scope:`row`,children:e}),S(`td`,{class:`import-status`,children:[S(`b`,{children:j(`status.${t}`)}),t===`changed`&&S(`p`,{class:`soft`,children:j(`changes`,{fields:r.map(N).join(`, `)})}),i.map(e=>S(`p`,{children:Y(e)},Y(e)))]}),c.map(e=>S(`td`,{children:S(`bdi`,{children:/^(email|phone|mobile)/.test(e)?n[e]?.replaceAll(` ::: `,`, `):n[e]})},e))]},e))})]})}),t.length>J&&S(`div`,{class:`import-pages`,children:[S(e,{small:!0,"aria-disabled":a===0,onClick:()=>l(-1),children:j(`pages.previous`)}),S(`span`,{role:`status`,children:j(`pages.position`,{from:a+1,to:a+o.length,count:t.length})}),S(e,{small:!0,"aria-disabled":a+J>=t.length,onClick:()=>l(1),children:j(`pages.next`)})]})]})}
var Z=[`new`,`changed`,`unchanged`,`invalid`]
,Q=b(new G(`agents`))
,$=d.peek()?.agent
;a(()=>{let e=d.value?.agent??$
;e!==$&&(Q.value=new G(`agents`)),$=e
}),addEventListener(`beforeunload`,e=>Q.peek().isUnfinished.peek()&&e.preventDefault());
function ee(){let e=Q.value
,[t,n]=[e.preview.value,e.result.value]
;return S(k,{title:E(`page.import`),class:`import`,children:n?S(ie,{job:e,result:n}):S(_,{children:[S(`fieldset`,{disabled:e.progress.value!==null,children:[S(te,{job:e}),t&&S(R,{job:e,preview:t}),t&&S(B,{job:e,preview:t})]}),t&&S(ne,{job:e,preview:t}),e.error.value&&S(O,{kind:`error`,children:e.error.value}),t&&t.errors.length===0&&S(re,{job:e,invalid:t.counts.invalid})]})})}
function te({job:t}){let n=Object.fromEntries(Object.entries(P[t.kind]).filter(([e])=>F(e)))
,r=t.preview.value?.counts
;return S(`section`,{children:[S(`p`,{children:j(`intro`)}),S(`div`,{class:`admin-toolbar`,children:[S(C,{label:j(`kind`),choices:V.map(e=>({value:e,label:j(`kind.${e}`)})),value:t.kind,onChange:e=>Q.value=new G(e.currentTarget.value)}),S(C,{type:`file`,label:j(`file`),hint:j(`file.hint`),onClick:e=>e.currentTarget.value=``,onChange:({currentTarget:{files:e}})=>e?.[0]&&t.open(e[0])},t.kind),t.sheets.value.length>1&&S(C,{label:j(`sheet`),choices:t.sheets.value.map(e=>({value:e,label:e})),value:t.choices.value.sheet??t.preview.value?.sheet??``,onChange:e=>t.choose({sheet:e.currentTarget.value,columns:{}})}),S(e,{icon:c,onClick:()=>u(`${t.kind}.csv`,[Object.keys(n).map(N),Object.values(n)]),children:j(`template`)})]}),S(`p`,{role:`status`,class:`import-counts`,children:t.isReading.value?j(`reading`):r&&j(`counts`,r)})]})}
function ne({job:e,preview:t}){let n=s(null)
,r=n.value??(t.counts.invalid>0?`invalid`:``)
;return S(`section`,{"aria-labelledby":`import-preview`,"aria-busy":e.isReading.value,children:[S(`h2`,{id:`import-preview`,children:j(`preview`)}),t.errors.map(e=>S(O,{kind:`error`,children:w(m(e))},e)),t.warnings.map(e=>S(O,{kind:`warning`,children:w(m(e))},e)),S(`div`,{class:`admin-toolbar`,children:S(C,{label:j(`show`),emptyLabel:`${j(`show.all`)} (${t.rows.length})`,choices:Z.map(e=>({value:e,label:`${j(`status.${e}`)} (${t.counts[e]})`})),value:r,onChange:e=>n.value=e.currentTarget.value})}),S(X,{label:j(`kind.${e.kind}`),rows:r?t.rows.filter(({status:e})=>e===r):t.rows,order:t.columns.flatMap(({field:e,sample:t})=>e&&t?e:[])},r)]})}
function re({job:t,invalid:n}){let[r,i]=[t.progress.value,t.rows.value.length]
;return r===null?S(`section`,{children:[n>0&&S(`label`,{class:`import-skip`,children:[S(`input`,{type:`checkbox`,checked:t.skipsInvalid.value,onChange:e=>t.skipsInvalid.value=e.currentTarget.checked}),j(`skip`,{count:n})]}),S(`div`,{class:`import-pages`,children:[S(e,{primary:!0,disabled:i===0||t.isBlocked.value||t.isReading.value,onClick:()=>t.apply(),children:j(`apply`,{count:i})}),t.isBlocked.value&&S(`span`,{class:`soft`,children:j(`skip.needed`)})]})]}):S(`section`,{children:[S(`progress`,{"aria-labelledby":`import-progress`,max:i,...t.kind===`contacts`?{value:r}:{}}),S(`p`,{id:`import-progress`,role:`status`,children:t.isRetrying.value?j(`progress.retrying`):j(`progress`,{done:r,count:i})})]})}
function ie({job:t,result:n}){let{imported:r,version:i,passwords:a,rejected:o}=n
,s=l(null)
;return x(()=>s.current?.focus(),[]),S(`section`,{children:[S(`h2`,{ref:s,tabIndex:-1,children:j(`done`,{count:r})}),i!==void 0&&S(`p`,{children:j(`done.version`,{version:String(i)})}),a.length>0&&S(O,{kind:`warning`,children:j(`done.passwords`,{count:a.length})}),o.length>0&&S(`h3`,{children:j(`done.rejected`)}),o.length>0&&S(X,{rows:o,order:[],label:j(`done.rejected`)}),S(`div`,{class:`admin-toolbar`,children:[a.length>0&&S(e,{primary:!0,icon:c,onClick:()=>{v(a),t.hasSavedPasswords.value=!0
},children:j(`done.download`)}),S(e,{disabled:t.isUnfinished.value,onClick:()=>Q.value=new G(t.kind),children:j(`again`)})]})]})}
export{ee as default};